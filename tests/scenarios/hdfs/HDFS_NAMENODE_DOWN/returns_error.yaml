description: A NameNode answers with an error.
state: healthy_2
changes:
  namenodes:
    1: {state: $remove, ready: $remove, safe_mode: $remove, heap_used_bytes: $remove, heap_max_bytes: $remove, last_txid: $remove,
      checkpoint_txid: $remove, checkpoint_at: $remove, failed_name_dirs: $remove, started_at: $remove, version: $remove,
      live_datanodes: $remove, reported_datanodes: $remove, rpc_wait_ms: $remove, rpc_waiting: $remove, error: Access
        denied for user tester, error_kind: answered}
checks:
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.returns_error]
