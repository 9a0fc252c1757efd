description: Some DataNodes of the usual size are full.
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 3298534883328, remaining_bytes: 5497558138880}
    1: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 3298534883328, remaining_bytes: 5497558138880}
    2: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 3298534883328, remaining_bytes: 5497558138880}
    3: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 8356288371097, remaining_bytes: 439804651110}
    4: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 3298534883328, remaining_bytes: 5497558138880}
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_DATANODE_FULL:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.datanode_full]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.balancer.run]
