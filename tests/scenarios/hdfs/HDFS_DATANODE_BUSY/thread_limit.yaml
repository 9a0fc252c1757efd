description: A DataNode is near its limit of transfer threads.
source: https://www.besthub.dev/articles/postmortem-analysis-of-a-10-node-hbase-cluster-outage-and-mitigation-measures-608cebb230c1
state: healthy_3
changes:
  datanodes:
    0: {transfers: 4097}
    1: {transfers: 4090}
    2: {transfers: 4096}
    3: {transfers: 3900}
checks:
  HDFS_DATANODE_BUSY:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.datanode_busy]
