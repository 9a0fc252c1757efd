description: The DataNodes have newer blocks than the NameNode.
source: https://github.com/linkedin/dynamometer/issues/81
state: healthy_3
changes:
  namenodes:
    0: {safe_mode: true, safe_mode_reason: Safe mode is ON. The reported blocks 1526116 needs additional 395902425 blocks
        to reach the threshold 0.9990 of total blocks 397826363. Name node detected blocks with generation stamps in future.
        Exiting safe mode will cause loss of 7141 byte(s).}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.safe_mode.future_blocks]
