description: A new DataNode is empty.
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 5497558138880, remaining_bytes: 3298534883328}
    1: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 5497558138880, remaining_bytes: 3298534883328}
    2: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 5497558138880, remaining_bytes: 3298534883328}
    3: {used_bytes: $remove, volumes: $remove, capacity_bytes: 8796093022208, remaining_bytes: 8796093022208}
    4: {volumes: $remove, capacity_bytes: 8796093022208, used_bytes: 5497558138880, remaining_bytes: 3298534883328}
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.balancer.run]
