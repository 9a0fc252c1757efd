description: All DataNodes have reported, and blocks are still missing.
source: https://blogs.msdn.microsoft.com/bigdatasupport/2016/03/16/hdinsight-hdfs-can-stay-in-safe-mode-after-a-scale-down/
state: healthy_2
changes:
  expected:
    8: $remove
    9: $remove
    10: $remove
    7: {name: prod/hdfs/node3/journalnode, role: journalnode, host: node3, address: 10.0.3.1, port: 8485, rack: r2}
  namenodes:
    0: {safe_mode: true, safe_mode_reason: The reported blocks 75 needs additional 12 blocks to reach the threshold 0.9900
        of total blocks 87., live_datanodes: 1, reported_datanodes: 1}
  datanodes:
    1: {live: false}
    2: {live: false}
    3: {live: false}
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.safe_mode.lost_blocks]
