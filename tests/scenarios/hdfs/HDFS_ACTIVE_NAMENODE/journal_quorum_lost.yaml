description: A majority of the JournalNodes is down.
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
    0: {state: standby}
  journalnodes:
    0: {error: Connection refused}
    1: {error: Connection refused}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.journal_quorum_lost]
  HDFS_JOURNAL_QUORUM:
    severity: critical
    objects: [prod/hdfs/node1/journalnode, prod/hdfs/node2/journalnode]
    causes: [hdfs.journal.down]
