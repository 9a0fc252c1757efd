description: The servers reject the credentials, so their state is unknown.
state: healthy_2
changes:
  nameservice: $remove
  journal_streams: $remove
  datanodes: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  datanode_probes: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  taken_at: '2027-01-10T02:34:35.347909Z'
  unread: {journal_streams: no NameNode answers, datanodes: no NameNode answers, replicated_blocks: no NameNode answers,
    ec_groups: no NameNode answers, pending: no NameNode answers, corrupt_files: no NameNode answers, degraded_blocks: no
      NameNode answers, open_blocks: no NameNode answers, rolling_upgrade: no NameNode answers, survey: no NameNode answers,
    backups: no NameNode answers, slow_servers: no NameNode answers, namenodes/asked/hdfs/asked/namenode: 'the server
      demands [TOKEN, KERBEROS] authentication, and the inventory says `security: simple` (127.0.0.1:41227)'}
  expected:
  - {name: asked/hdfs/asked/namenode, role: namenode, host: asked, address: 127.0.0.1, port: 41227}
  namenodes:
  - {instance: asked/hdfs/asked/namenode, error: 'the server demands [TOKEN, KERBEROS] authentication, and the inventory
      says `security: simple` (127.0.0.1:41227)', error_kind: refused}
  zkfcs: []
  journalnodes: []
  block_pools: []
  backup_policy: {}
  quotas: []
  routers: []
  images: {}
  logs: []
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: unknown
    objects: [asked/hdfs/asked/namenode]
    causes: [check.query_failed]
  HDFS_NAMENODE_DOWN:
    severity: unknown
    objects: [asked/hdfs/asked/namenode]
    causes: [check.query_failed]
  HDFS_SAFE_MODE:
    severity: unknown
    objects: []
    causes: [hdfs.unknown.see_check]
  HDFS_JOURNAL_QUORUM:
    severity: ok
    objects: []
    causes: []
