description: A running DataNode has not registered.
source: https://github.com/stackabletech/hdfs-operator/issues/361
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes: {2: $remove, 3: $remove}
  pending: {total_blocks: 90000}
  datanode_probes:
  - {instance: batch/hdfs/dn-3/datanode, uptime_s: 90000}
checks:
  HDFS_DATANODE_MISSING:
    severity: critical
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.inventory.not_registered]
