description: Safe mode was turned on manually.
state: healthy_2
changes:
  namenodes:
    0: {safe_mode: true, safe_mode_reason: It was turned on manually.}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.safe_mode.manual]
gate:
  prod/hdfs/node1/namenode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node1/zkfc: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node1/journalnode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node1/datanode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/namenode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/zkfc: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/journalnode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/datanode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node3/journalnode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [refuse, HDFS_SAFE_MODE]
