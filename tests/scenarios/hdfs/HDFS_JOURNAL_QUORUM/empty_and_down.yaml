description: One JournalNode is empty, and another is down.
state: healthy_3
changes:
  journalnodes:
    1: {error: nothing listens on its port, error_kind: not_running}
    2: {last_txid: $remove, error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: critical
    objects: [batch/hdfs/jn-1/journalnode, batch/hdfs/jn-2/journalnode]
    causes: [hdfs.journal.start_others_first]
