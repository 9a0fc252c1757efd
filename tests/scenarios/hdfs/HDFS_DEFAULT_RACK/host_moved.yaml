description: A host was moved, but the topology was not updated.
state: healthy
changes:
  expected:
    7: {rack: a}
    8: {rack: a}
    9: {rack: b}
    10: {rack: b}
    11: {rack: b}
    12: {rack: b}
  datanodes:
    0: {volumes: $remove, rack: /r1}
    1: {volumes: $remove, rack: /r1}
    2: {volumes: $remove, rack: /r1}
    3: {volumes: $remove, rack: /r2}
    4: {volumes: $remove, rack: /r2}
    5: {volumes: $remove, rack: /r2}
checks:
  HDFS_DEFAULT_RACK:
    severity: warning
    objects: [batch/hdfs/dn-3/datanode]
    causes: [hdfs.racks.mismatch]
