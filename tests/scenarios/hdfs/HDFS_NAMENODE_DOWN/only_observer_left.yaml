description: The standby is down, and an observer cannot replace it.
state: healthy_2
changes:
  expected:
    11: {name: prod/hdfs/node3/namenode, role: namenode, host: node3, address: 10.0.3.1, port: 8020, nn_id: nn3}
  namenodes:
    1: {state: $remove, ready: $remove, safe_mode: $remove, heap_used_bytes: $remove, heap_max_bytes: $remove, last_txid: $remove,
      checkpoint_txid: $remove, checkpoint_at: $remove, failed_name_dirs: $remove, started_at: $remove, version: $remove,
      live_datanodes: $remove, reported_datanodes: $remove, rpc_wait_ms: $remove, rpc_waiting: $remove, error: nothing
        listens on port 8020 of 10.0.2.1, error_kind: not_running}
    2:
      instance: prod/hdfs/node3/namenode
      state: observer
      ready: true
      safe_mode: false
      heap_used_bytes: 4294967296
      heap_max_bytes: 17179869184
      last_txid: 81235
      checkpoint_txid: 80000
      checkpoint_at: '2026-11-23T11:30:00Z'
      failed_name_dirs: []
      started_at: '2026-11-20T08:00:00Z'
      version: 3.5.0
      live_datanodes: 4
      reported_datanodes: 4
      rpc_wait_ms: 0.4
      rpc_waiting: 0
checks:
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.standby_down]
gate:
  prod/hdfs/node1/namenode: [refuse, HDFS_FAILOVER_PAIR, HDFS_STANDBY]
  prod/hdfs/node1/zkfc: [refuse, HDFS_FAILOVER_PAIR, HDFS_STANDBY]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [refuse, HDFS_FAILOVER_PAIR, HDFS_STANDBY]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
