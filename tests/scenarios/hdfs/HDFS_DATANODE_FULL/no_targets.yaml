description: Each of three DataNodes holds every block.
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    0: {capacity_bytes: 8796093022208, used_bytes: 3078632557772, remaining_bytes: 5717460464435}
    1: {capacity_bytes: 8796093022208, used_bytes: 3078632557772, remaining_bytes: 5717460464435}
    2: {capacity_bytes: 3298534883328, used_bytes: 3078632557772, remaining_bytes: 219902325555}
  pending: {total_blocks: 90000}
  datanode_probes: {3: $remove}
checks:
  HDFS_DATANODE_FULL:
    severity: warning
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.balancer.no_targets]
  HDFS_SKEW:
    severity: warning
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.balancer.no_targets]
