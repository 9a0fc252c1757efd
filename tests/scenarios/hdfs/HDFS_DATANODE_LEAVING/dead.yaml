description: A DataNode died while decommissioning.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove, live: false, admin_state: decommissioning}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
    5: {volumes: $remove}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.dead]
