description: Two NameNodes are active at the same transaction.
source: https://community.cloudera.com/t5/Community-Articles/How-QJM-Works-in-Namenode-HA/m-p/245900
state: healthy_2
changes:
  namenodes:
    1: {state: active}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active_namenode]
