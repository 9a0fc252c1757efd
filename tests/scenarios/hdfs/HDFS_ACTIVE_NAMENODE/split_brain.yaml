description: Two NameNodes are active, and one has stopped writing.
source: https://community.cloudera.com/t5/Community-Articles/How-QJM-Works-in-Namenode-HA/m-p/245900
state: healthy_2
changes:
  namenodes:
    1: {state: active, last_txid: 90000}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.split_brain]
