description: The DataNodes use the ports of Hadoop 2.
source: https://issues.apache.org/jira/browse/HDFS-9427
state: healthy_3
changes:
  datanodes:
    0: {port: 50010}
    1: {port: 50010}
    2: {port: 50010}
    3: {port: 50010}
checks:
  HDFS_DATANODE_MISSING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.inventory.wrong_port]
  HDFS_DATANODE_UNKNOWN:
    severity: warning
    objects: ['dn-1:50010', 'dn-2:50010', 'dn-3:50010', 'dn-4:50010']
    causes: [hdfs.inventory.same_host]
