description: The two NameNodes were formatted separately.
source: https://github.com/stackabletech/hdfs-operator/issues/294
state: healthy_2
changes:
  namenodes:
    0: {block_pool: BP-1}
    1: {block_pool: BP-2, live_datanodes: 0, reported_datanodes: 0}
checks:
  HDFS_STANDBY_LAG:
    severity: critical
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.standby.foreign_namespace]
gate:
  prod/hdfs/node1/namenode: [refuse, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [refuse, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [refuse, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
