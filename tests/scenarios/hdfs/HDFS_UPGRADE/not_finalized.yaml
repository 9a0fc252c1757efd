description: An upgrade that is not finalized keeps deleted blocks.
state: healthy_3
changes:
  namenodes:
    0: {upgrade_finalized: false}
    1: {upgrade_finalized: false}
  datanodes:
    0: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    1: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    2: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    3: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
checks:
  HDFS_UPGRADE:
    severity: warning
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.upgrade]
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity.unfinalized_upgrade]
