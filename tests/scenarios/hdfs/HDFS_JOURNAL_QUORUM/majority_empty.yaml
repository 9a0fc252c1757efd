description: A majority of the JournalNodes is empty.
source: https://github.com/mattshma/bigdata/issues/45
state: healthy_2
changes:
  journal_streams: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  namenodes:
  - {instance: prod/hdfs/node1/namenode, error: nothing listens on port 8020 of 10.0.1.1, error_kind: not_running}
  - {instance: prod/hdfs/node2/namenode, error: nothing listens on port 8020 of 10.0.2.1, error_kind: not_running}
  journalnodes:
    1: {error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
    2: {error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: critical
    objects: [prod/hdfs/node2/journalnode, prod/hdfs/node3/journalnode]
    causes: [hdfs.journal.majority_empty]
