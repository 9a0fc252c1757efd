description: A DataNode came back without its disk.
state: healthy_3
changes:
  datanodes:
    0: {blocks: $remove, used_bytes: 28672}
  replicated_blocks: {low_redundancy: 1, missing: 1}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: []
    causes: [hdfs.missing.empty_datanodes]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.balancer.missing_blocks]
