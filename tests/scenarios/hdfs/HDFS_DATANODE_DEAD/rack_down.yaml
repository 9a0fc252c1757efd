description: All DataNodes of one rack are dead.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove, live: false, rack: /r2, contact_age_s: 900.0}
    1: {volumes: $remove, rack: /r3}
    2: {volumes: $remove, rack: /r1}
    3: {volumes: $remove, live: false, rack: /r2, contact_age_s: 900.0}
    4: {volumes: $remove, rack: /r3}
    5: {volumes: $remove, rack: /r1}
checks:
  HDFS_DATANODE_DEAD:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.datanode.rack_down]
