description: Most DataNodes were not upgraded.
state: healthy
changes:
  namenodes:
    0: {version: 3.3.4}
    1: {version: 3.3.4}
  datanodes:
    0: {volumes: $remove, version: 3.1.1}
    1: {volumes: $remove, version: 3.1.1}
    2: {volumes: $remove, version: 3.1.1}
    3: {volumes: $remove, version: 3.1.1}
    4: {volumes: $remove, version: 3.1.1}
    5: {volumes: $remove, version: 3.1.1}
checks:
  HDFS_VERSIONS:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode,
      batch/hdfs/dn-5/datanode, batch/hdfs/dn-6/datanode]
    causes: [hdfs.versions.left_behind]
