description: An observer is down.
source: https://github.com/apache/hadoop/pull/2430
state: healthy_2
changes:
  expected:
    11: {name: prod/hdfs/node3/namenode, role: namenode, host: node3, address: 10.0.3.1, port: 8020, nn_id: nn3}
  namenodes:
    2: {instance: prod/hdfs/node3/namenode, error: nothing listens on port 8020 of 10.0.3.1, error_kind: not_running}
checks:
  HDFS_NAMENODE_DOWN:
    severity: warning
    objects: [prod/hdfs/node3/namenode]
    causes: [hdfs.namenode.standby_down]
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
