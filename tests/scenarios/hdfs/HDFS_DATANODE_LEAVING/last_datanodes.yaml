description: Only one DataNode would stay.
state: healthy_3
changes:
  expected: {9: $remove, 10: $remove}
  namenodes:
    0: {live_datanodes: 2, reported_datanodes: 2}
    1: {live_datanodes: 2, reported_datanodes: 2}
  datanodes:
    2: $remove
    3: $remove
    0:
      admin_state: decommissioning
      leaving: {low_redundancy: 500, only_copies: 0, open_files: 0}
  pending: {total_blocks: 60000}
  datanode_probes: {2: $remove, 3: $remove}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.last_datanodes]
