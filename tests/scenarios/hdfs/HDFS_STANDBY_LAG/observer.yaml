description: An observer lags so far that it rejects reads.
source: https://github.com/apache/hadoop/pull/7602
state: healthy_2
changes:
  expected:
    11: {name: prod/hdfs/node3/namenode, role: namenode, host: node3, address: 10.0.3.1, port: 8020, nn_id: nn3}
  namenodes:
    0: {last_txid: 9000000, checkpoint_txid: 8999000}
    1: {last_txid: 9000000, checkpoint_txid: 8999000}
    2:
      instance: prod/hdfs/node3/namenode
      state: observer
      ready: true
      safe_mode: false
      heap_used_bytes: 4294967296
      heap_max_bytes: 17179869184
      last_txid: 8700000
      checkpoint_txid: 8999000
      checkpoint_at: '2026-11-23T11:30:00Z'
      failed_name_dirs: []
      started_at: '2026-11-20T08:00:00Z'
      version: 3.5.0
      live_datanodes: 4
      reported_datanodes: 4
      rpc_wait_ms: 0.4
      rpc_waiting: 0
checks:
  HDFS_STANDBY_LAG:
    severity: warning
    objects: [prod/hdfs/node3/namenode]
    causes: [hdfs.standby.observer_lag]
