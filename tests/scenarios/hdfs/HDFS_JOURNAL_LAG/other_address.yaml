description: A JournalNode is known under another address.
state: healthy_2
changes:
  journal_streams:
    0: {address: '127.0.1.1:8485'}
checks:
  HDFS_JOURNAL_LAG:
    severity: warning
    objects: ['127.0.1.1:8485']
    causes: [hdfs.journal.not_in_inventory]
  HDFS_JOURNAL_QUORUM:
    severity: ok
    objects: []
    causes: []
