description: One JournalNode is empty, and another lacks the last edits.
state: healthy_3
changes:
  namenodes:
    0: {state: standby}
  journalnodes:
    1: {last_txid: 81000}
    2: {last_txid: $remove, error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: warning
    objects: [batch/hdfs/jn-1/journalnode, batch/hdfs/jn-2/journalnode]
    causes: [hdfs.journal.majority_empty]
