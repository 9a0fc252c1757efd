description: A DataNode is dead.
source: https://github.com/microsoft/pai/issues/1852
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {blocks: $remove, volumes: $remove, live: false, contact_age_s: 90000.0}
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [batch/hdfs/dn-5/datanode]
    causes: [hdfs.datanode.dead]
