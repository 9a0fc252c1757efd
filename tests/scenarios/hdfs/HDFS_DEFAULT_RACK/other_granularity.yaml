description: HDFS and the inventory divide the racks differently.
state: healthy_3
changes:
  expected:
    7: {rack: zone-a}
    8: {rack: zone-a}
    9: {rack: zone-a}
    10: {rack: zone-a}
  datanodes:
    0: {rack: /r1}
    1: {rack: /r1}
    2: {rack: /r2}
    3: {rack: /r2}
checks:
  HDFS_DEFAULT_RACK:
    severity: ok
    objects: []
    causes: []
