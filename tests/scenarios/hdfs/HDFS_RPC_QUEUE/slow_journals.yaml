description: A majority of the JournalNodes is slow.
state: healthy_3
changes:
  namenodes:
    0: {rpc_wait_ms: 6500.0, rpc_waiting: 300}
    1: {rpc_wait_ms: 2.0, rpc_waiting: 0}
  journal_streams:
    0: {written_txid: 81000, behind_txns: 200}
    1: {written_txid: 81000, behind_txns: 200, behind_s: 8.0}
    2: {written_txid: 81000, behind_txns: 200, behind_s: 9.0}
checks:
  HDFS_RPC_QUEUE:
    severity: warning
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.rpc_queue.slow_journals]
