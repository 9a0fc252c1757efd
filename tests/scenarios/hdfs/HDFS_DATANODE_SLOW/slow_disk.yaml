description: A DataNode reports a slow disk.
source: https://docs.cloudera.com/cdp-private-cloud-base/7.1.7/scaling-namespaces/topics/hdfs-enable-detection-of-slow-datanodes.html
state: healthy_3
changes:
  slow_servers:
  - {address: 10.0.3.2, said_by: 2, latency_ms: 812.5}
  - {address: 10.0.3.4, disk: /data3/dfs/dn, latency_ms: 350.0}
checks:
  HDFS_DATANODE_SLOW:
    severity: warning
    objects: [batch/hdfs/dn-2/datanode, batch/hdfs/dn-4/datanode /data3/dfs/dn]
    causes: [hdfs.datanode_slow]
