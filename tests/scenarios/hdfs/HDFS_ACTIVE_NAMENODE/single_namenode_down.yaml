description: The only NameNode is down.
state: healthy_2
changes:
  nameservice: $remove
  expected: $remove
  zkfcs: $remove
  journalnodes: $remove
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
  backup_policy: $remove
  backups: $remove
  images: $remove
  taken_at: '2026-03-01T00:00:00Z'
  namenodes:
  - {instance: prod/hdfs/node1/namenode, error: connection refused, error_kind: not_running}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.active.namenodes_down]
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.namenode.down_without_active]
