description: A full heap delays calls.
state: healthy_3
changes:
  namenodes:
    0: {heap_used_bytes: 97, heap_max_bytes: 100, rpc_wait_ms: 6500.0, rpc_waiting: 300}
    1: {rpc_wait_ms: 2.0, rpc_waiting: 0}
checks:
  HDFS_RPC_QUEUE:
    severity: warning
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.rpc_queue.heap_full]
