description: The inventory has racks, and HDFS has none.
state: healthy_3
changes:
  expected:
    7: {rack: a}
    8: {rack: a}
    9: {rack: b}
    10: {rack: b}
checks:
  HDFS_DEFAULT_RACK:
    severity: warning
    objects: []
    causes: [hdfs.racks.no_topology]
