description: A negative load leaves enough targets.
state: healthy_3
changes:
  datanodes:
    0: {transfers: -300}
    1: {transfers: 100}
    2: {transfers: 100}
    3: {transfers: 100}
checks:
  HDFS_DATANODE_BUSY:
    severity: ok
    objects: []
    causes: []
