description: Most servers are newer than the NameNodes.
state: healthy
changes:
  datanodes:
    0: {volumes: $remove, version: 3.3.4}
    1: {volumes: $remove, version: 3.3.4}
    2: {volumes: $remove, version: 3.3.4}
    3: {volumes: $remove, version: 3.3.4}
    4: {volumes: $remove, version: 3.3.4}
    5: {volumes: $remove, version: 3.3.4}
checks:
  HDFS_VERSIONS:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode,
      batch/hdfs/dn-5/datanode, batch/hdfs/dn-6/datanode]
    causes: [hdfs.versions.namenodes_behind]
