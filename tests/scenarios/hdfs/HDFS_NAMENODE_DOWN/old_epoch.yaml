description: A NameNode exited because the other one became active.
state: healthy_3
changes:
  namenodes:
    0: {state: $remove, ready: $remove, safe_mode: $remove, heap_used_bytes: $remove, heap_max_bytes: $remove, last_txid: $remove,
      checkpoint_txid: $remove, checkpoint_at: $remove, failed_name_dirs: $remove, started_at: $remove, version: $remove,
      live_datanodes: $remove, reported_datanodes: $remove, error: connection refused, error_kind: not_running}
    1: {state: active}
  logs:
  - name: batch/hdfs/nn-0/namenode
    lines: ['2021-06-08 08:57:10,000 INFO namenode.FSNamesystem: FSNamesystem write lock held for 7011 ms via', '2021-06-08
        08:57:10,100 FATAL namenode.FSEditLog: Error: flush failed for required journal (JournalAndStream(mgr=QJM))',
      'org.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.', '10.0.2.1:8485:
        IPC''s epoch 2 is less than the last promised epoch 3']
checks:
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.fenced_by_journalnodes]
  HDFS_SERVER_LOG:
    severity: warning
    objects: [nn-0/namenode]
    causes: [hdfs.fenced_by_journalnodes]
