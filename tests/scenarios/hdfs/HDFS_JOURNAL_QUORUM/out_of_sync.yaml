description: A restarted JournalNode waits for the next segment.
source: https://github.com/bloomberg/chef-bach/issues/127
state: healthy_2
changes:
  journal_streams:
    0: {written_txid: 81195, out_of_sync: true}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: warning
    objects: [prod/hdfs/node1/journalnode]
    causes: [hdfs.journal.out_of_sync]
  HDFS_JOURNAL_LAG:
    severity: warning
    objects: [prod/hdfs/node1/journalnode]
    causes: [hdfs.journal_lag]
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [wait, HDFS_JOURNAL_QUORUM]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [wait, HDFS_JOURNAL_QUORUM]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [wait, HDFS_JOURNAL_QUORUM]
