description: A live DataNode is not in the inventory.
state: healthy_2
changes:
  expected: {10: $remove}
checks:
  HDFS_DATANODE_UNKNOWN:
    severity: warning
    objects: ['node4.example:9866']
    causes: [hdfs.datanode_unknown]
