description: The standby stays in safe mode.
source: https://github.com/apache/hadoop/pull/6518
state: healthy_2
changes:
  namenodes:
    1: {safe_mode: true, safe_mode_reason: Safe mode is ON. Resources are low on NN. Please add or free up more resources
        then turn off safe mode manually.}
checks:
  HDFS_SAFE_MODE:
    severity: warning
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.safe_mode.low_resources]
gate:
  prod/hdfs/node1/namenode: [refuse, HDFS_SAFE_MODE, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [refuse, HDFS_SAFE_MODE, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node1/datanode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/namenode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/zkfc: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/journalnode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node2/datanode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node3/journalnode: [refuse, HDFS_SAFE_MODE]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [refuse, HDFS_SAFE_MODE, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [refuse, HDFS_SAFE_MODE]
