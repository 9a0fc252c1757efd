description: A DataNode with millions of blocks is stale.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove}
    1: {volumes: $remove, contact_age_s: 95.0, blocks: 4200000}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
    5: {volumes: $remove}
checks:
  HDFS_DATANODE_STALE:
    severity: warning
    objects: [batch/hdfs/dn-2/datanode]
    causes: [hdfs.datanode.many_blocks]
