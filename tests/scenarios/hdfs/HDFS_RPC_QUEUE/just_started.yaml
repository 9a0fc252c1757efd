description: A NameNode that has just started processes block reports.
state: healthy_3
changes:
  namenodes:
    0: {started_at: '2021-06-08T08:48:00Z', rpc_wait_ms: 6500.0, rpc_waiting: 300}
    1: {rpc_wait_ms: 2.0, rpc_waiting: 0}
checks:
  HDFS_RPC_QUEUE:
    severity: warning
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.rpc_queue.just_started]
