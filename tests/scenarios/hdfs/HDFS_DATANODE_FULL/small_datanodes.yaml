description: Small DataNodes fill up first.
source: https://docs.acceldata.io/odp/kb-articles/understanding-hdfs-balancing-in-odp-clusters-with-mixed-datanode
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove, capacity_bytes: 8796093022208, remaining_bytes: 4398046511104}
    1: {volumes: $remove, capacity_bytes: 8796093022208, remaining_bytes: 4398046511104}
    2: {volumes: $remove, capacity_bytes: 8796093022208, remaining_bytes: 4398046511104}
    3: {volumes: $remove, capacity_bytes: 3298534883328, used_bytes: 3078632557772, remaining_bytes: 219902325555}
    4: {volumes: $remove, capacity_bytes: 3298534883328, used_bytes: 3078632557772, remaining_bytes: 219902325555}
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_DATANODE_FULL:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode, batch/hdfs/dn-5/datanode]
    causes: [hdfs.balancer.small_datanodes]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode, batch/hdfs/dn-5/datanode]
    causes: [hdfs.balancer.small_datanodes]
