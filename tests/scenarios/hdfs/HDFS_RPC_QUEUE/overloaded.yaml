description: Calls wait long on the active NameNode.
state: healthy_2
changes:
  namenodes:
    0: {rpc_wait_ms: 12500.5, rpc_waiting: 6400}
checks:
  HDFS_RPC_QUEUE:
    severity: critical
    objects: [prod/hdfs/node1/namenode]
    causes: [hdfs.rpc_queue]
