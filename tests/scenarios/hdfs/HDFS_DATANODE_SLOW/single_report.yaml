description: Only one DataNode reports a peer as slow.
source: https://docs.cloudera.com/cdp-private-cloud-base/7.1.7/scaling-namespaces/topics/hdfs-enable-detection-of-slow-datanodes.html
state: healthy_3
changes:
  slow_servers:
  - {address: 10.0.3.2}
checks:
  HDFS_DATANODE_SLOW:
    severity: ok
    objects: []
    causes: []
