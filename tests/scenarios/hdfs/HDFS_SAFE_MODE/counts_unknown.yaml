description: Safe mode hides the block counts and stalls a decommission.
state: healthy
changes:
  namenodes:
    0: {safe_mode: true}
    1: {safe_mode: true}
  datanodes:
    0:
      volumes: $remove
      admin_state: decommissioning
      leaving: {low_redundancy: 500, only_copies: 0, open_files: 0, for_s: 90000.0}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
    5: {volumes: $remove}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.safe_mode.unknown_reason]
  HDFS_MISSING_BLOCKS:
    severity: unknown
    objects: []
    causes: [hdfs.blocks.safe_mode]
  HDFS_UNDER_REPLICATED:
    severity: unknown
    objects: []
    causes: [hdfs.blocks.safe_mode]
  HDFS_CORRUPT_REPLICAS:
    severity: unknown
    objects: []
    causes: [hdfs.blocks.safe_mode]
  HDFS_EC_GROUPS:
    severity: unknown
    objects: []
    causes: [hdfs.blocks.safe_mode]
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.safe_mode]
