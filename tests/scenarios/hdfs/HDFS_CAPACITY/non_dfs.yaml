description: Reserved space fills small disks.
source: https://github.com/randerzander/docker-hdp/issues/3
state: healthy_3
changes:
  expected: {8: $remove, 9: $remove, 10: $remove}
  namenodes:
    0: {live_datanodes: 1, reported_datanodes: 1}
    1: {live_datanodes: 1, reported_datanodes: 1}
  datanodes:
    1: $remove
    2: $remove
    3: $remove
    0: {remaining_bytes: $remove, capacity_bytes: 3623878656, used_bytes: 1048576}
  pending: {total_blocks: 30000}
  datanode_probes: {1: $remove, 2: $remove, 3: $remove}
checks:
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity.non_dfs]
  HDFS_DATANODE_FULL:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.full.all_datanodes_non_dfs]
  HDFS_NON_DFS_USE:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.non_dfs_use]
