description: The NameNode started with an empty directory.
source: https://github.com/helm/charts/issues/19499
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes: []
  pending: {total_blocks: 0}
  datanode_probes: {3: $remove}
checks:
  HDFS_DATANODE_MISSING:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode]
    causes: [hdfs.inventory.empty_namenode]
