description: The standby has read no edits, and is not stalled.
source: https://github.com/paypal/NNAnalytics/issues/298
state: healthy_2
changes:
  namenodes:
    0: {last_txid: 9000000}
    1: {last_txid: 8999500, edits_age_s: 600.0}
checks:
  HDFS_STANDBY_LAG:
    severity: ok
    objects: []
    causes: []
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
