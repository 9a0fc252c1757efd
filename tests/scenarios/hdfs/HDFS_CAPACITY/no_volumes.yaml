description: The live DataNodes have no capacity.
source: https://github.com/hortonworks/cloudbreak/issues/3091
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    0: {capacity_bytes: $remove, remaining_bytes: $remove, used_bytes: 131072}
    1: {capacity_bytes: $remove, remaining_bytes: $remove, used_bytes: 131072}
    2: {capacity_bytes: $remove, remaining_bytes: $remove, used_bytes: 131072}
  pending: {total_blocks: 90000}
  datanode_probes: {3: $remove}
checks:
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity.no_volumes]
