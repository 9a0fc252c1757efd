description: The DataNodes serve a nameservice that the inventory lacks.
state: healthy_2
changes:
  namenodes:
    0: {block_pool: BP-1}
    1: {block_pool: BP-1}
  block_pools:
  - id: BP-1
    namenodes: [nn1]
  - id: BP-2
    namenodes: [nn9]
checks:
  HDFS_BLOCK_POOL_UNKNOWN:
    severity: warning
    objects: [BP-2]
    causes: [hdfs.block_pool_unknown]
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [unknown, HDFS_FEDERATION]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [unknown, HDFS_FEDERATION]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [unknown, HDFS_FEDERATION]
