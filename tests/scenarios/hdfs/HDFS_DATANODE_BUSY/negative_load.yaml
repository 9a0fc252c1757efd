description: A DataNode reported a negative load at shutdown.
state: healthy_3
changes:
  datanodes:
    0: {transfers: -3}
    1: {transfers: 2}
    2: {transfers: 2}
    3: {transfers: 2}
checks:
  HDFS_DATANODE_BUSY:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.busy.negative_load]
