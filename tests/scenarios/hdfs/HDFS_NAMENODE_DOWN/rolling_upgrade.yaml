description: The standby is down during a rolling upgrade.
source: https://github.com/apache/hadoop/pull/6583
state: healthy_2
changes:
  namenodes:
    1: {state: $remove, ready: $remove, safe_mode: $remove, heap_used_bytes: $remove, heap_max_bytes: $remove, last_txid: $remove,
      checkpoint_txid: $remove, checkpoint_at: $remove, failed_name_dirs: $remove, started_at: $remove, version: $remove,
      live_datanodes: $remove, reported_datanodes: $remove, rpc_wait_ms: $remove, rpc_waiting: $remove, error: nothing
        listens on port 8020 of 10.0.2.1, error_kind: not_running}
  rolling_upgrade: {under_way: true, rollback_image: true, started_at: '2026-11-22T12:00:00Z'}
checks:
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.down_in_rolling_upgrade]
