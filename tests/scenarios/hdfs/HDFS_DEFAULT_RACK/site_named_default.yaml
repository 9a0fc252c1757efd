description: A site that is named default has real racks.
state: healthy_3
changes:
  datanodes:
    0: {rack: /default/r1}
    1: {rack: /default/r2}
    2: {rack: /second/r1}
    3: {rack: /second/r2}
checks:
  HDFS_DEFAULT_RACK:
    severity: ok
    objects: []
    causes: []
