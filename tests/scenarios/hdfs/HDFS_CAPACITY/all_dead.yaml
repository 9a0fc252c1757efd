description: All DataNodes are dead.
state: healthy
changes:
  expected: {7: $remove, 8: $remove, 9: $remove, 10: $remove, 11: $remove, 12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove, live: false, contact_age_s: 900.0}
    1: {volumes: $remove, live: false, contact_age_s: 900.0}
    2: {volumes: $remove, live: false, contact_age_s: 900.0}
    3: {volumes: $remove, live: false, contact_age_s: 900.0}
    4: {volumes: $remove, live: false, contact_age_s: 900.0}
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity.no_datanodes]
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: ['dn-1:9866', 'dn-2:9866', 'dn-3:9866', 'dn-4:9866', 'dn-5:9866']
    causes: [hdfs.datanode_dead]
  HDFS_NON_DFS_USE:
    severity: unknown
    objects: []
    causes: [hdfs.unknown.see_check]
