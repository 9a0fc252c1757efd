description: The JournalNodes receive edits on another port.
state: healthy_3
changes:
  journalnodes:
    0: {error: nothing listens on its port, error_kind: not_running}
    1: {error: nothing listens on its port, error_kind: not_running}
    2: {error: nothing listens on its port, error_kind: not_running}
  journal_streams:
    0: {address: '10.0.2.1:8486'}
    1: {address: '10.0.2.2:8486'}
    2: {address: '10.0.2.3:8486'}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: critical
    objects: [batch/hdfs/jn-0/journalnode, batch/hdfs/jn-1/journalnode, batch/hdfs/jn-2/journalnode]
    causes: [hdfs.journal.down]
gate:
  batch/hdfs/nn-0/namenode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-0/zkfc: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-1/namenode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-1/zkfc: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/jn-0/journalnode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/jn-1/journalnode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/jn-2/journalnode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/dn-1/datanode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/dn-2/datanode: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [unknown, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [unknown, HDFS_SILENT, HDFS_STRANGER]
