description: Two builds of one vendor are mixed.
state: healthy
changes:
  namenodes:
    0: {version: 3.0.0-cdh6.2.1}
    1: {version: 3.0.0-cdh6.2.1}
  datanodes:
    0: {volumes: $remove, version: 3.0.0-cdh6.3.2}
    1: {volumes: $remove, version: 3.0.0-cdh6.3.2}
    2: {volumes: $remove, version: 3.0.0-cdh6.3.2}
    3: {volumes: $remove, version: 3.0.0-cdh6.3.2}
    4: {volumes: $remove, version: 3.0.0-cdh6.3.2}
    5: {volumes: $remove, version: 3.0.0-cdh6.3.2}
checks:
  HDFS_VERSIONS:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode,
      batch/hdfs/dn-5/datanode, batch/hdfs/dn-6/datanode]
    causes: [hdfs.versions.namenodes_behind]
