description: Blocks may have all replicas on one rack.
state: healthy_2
changes:
  replicated_blocks: {low_redundancy: 2, highest_priority: null, badly_distributed: null}
  survey: {on_one_rack: 2}
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: []
    causes: [hdfs.under_replicated.no_datanode_down]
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
