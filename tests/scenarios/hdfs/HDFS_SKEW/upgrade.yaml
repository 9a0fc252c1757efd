description: The balancer must wait for an upgrade to be finalized.
state: healthy_3
changes:
  namenodes:
    0: {upgrade_finalized: false}
    1: {upgrade_finalized: false}
  datanodes:
    0: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
checks:
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.balancer.upgrade]
