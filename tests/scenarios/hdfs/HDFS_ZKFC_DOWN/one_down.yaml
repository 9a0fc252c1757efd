description: One failover controller is down, and no NameNode is active.
state: healthy_2
changes:
  journal_streams: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  namenodes:
    0: {state: standby}
  zkfcs:
    1: {error: Connection refused}
checks:
  HDFS_ZKFC_DOWN:
    severity: warning
    objects: [prod/hdfs/node2/zkfc]
    causes: [hdfs.zkfc.down]
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.zkfc_down]
