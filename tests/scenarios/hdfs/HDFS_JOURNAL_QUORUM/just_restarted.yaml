description: A restarted JournalNode has not written an edit yet.
source: https://github.com/apache/hadoop/pull/6684
state: healthy_2
changes:
  journalnodes:
    0: {txns_written: 0}
    1: {txns_written: 10}
    2: {txns_written: 20}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: ok
    objects: []
    causes: []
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
