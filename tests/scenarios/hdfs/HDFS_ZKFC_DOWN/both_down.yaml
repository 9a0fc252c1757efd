description: Both failover controllers are down.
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
    0: {error: nothing listens on port 8019}
    1: {error: nothing listens on port 8019}
checks:
  HDFS_ZKFC_DOWN:
    severity: critical
    objects: [prod/hdfs/node1/zkfc, prod/hdfs/node2/zkfc]
    causes: [hdfs.zkfc.down]
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.zkfc_down]
