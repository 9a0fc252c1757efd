description: No DataNode has registered.
source: https://openillumi.com/en/en-hadoop-datanode-not-starting-troubleshooting
state: healthy_3
changes:
  datanodes: []
checks:
  HDFS_DATANODE_MISSING:
    severity: critical
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.inventory.none_registered]
