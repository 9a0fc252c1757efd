description: All JournalNodes have empty edits directories.
source: https://github.com/apache/ambari/pull/1302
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
    0: {error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
    1: {error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
    2: {error: 'JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted', error_kind: answered}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: critical
    objects: [prod/hdfs/node1/journalnode, prod/hdfs/node2/journalnode, prod/hdfs/node3/journalnode]
    causes: [hdfs.journal.all_empty]
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.journal_quorum_lost]
