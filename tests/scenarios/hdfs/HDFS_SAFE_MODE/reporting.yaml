description: DataNodes are still reporting.
source: https://issues.apache.org/jira/browse/HDFS-9427
state: healthy_3
changes:
  namenodes:
    0: {safe_mode: true, safe_mode_reason: The reported blocks 0 needs additional 9 blocks, reported_datanodes: 2}
    1: {safe_mode: true, safe_mode_reason: The reported blocks 0 needs additional 9 blocks, reported_datanodes: 2}
  datanodes:
    0: {port: 50010}
    1: {port: 50010}
    2: {port: 50010}
    3: {port: 50010}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.safe_mode.reporting]
