description: A JournalNode was moved, and the NameNodes still write to the old one.
source: https://github.com/apache/ambari/pull/2363
state: healthy
changes:
  expected:
    12: $remove
    5: {name: batch/hdfs/jn-3/journalnode, host: jn-3, address: 10.0.2.4}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  journalnodes:
    1: {instance: batch/hdfs/jn-3/journalnode, last_txid: 0, txns_written: 0}
  journal_streams:
    1: {out_of_sync: true}
  datanodes:
    5: $remove
    0: {volumes: $remove}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: warning
    objects: ['10.0.2.2:8485', batch/hdfs/jn-3/journalnode]
    causes: [hdfs.journal.moved]
  HDFS_JOURNAL_LAG:
    severity: warning
    objects: ['10.0.2.2:8485']
    causes: [hdfs.journal.not_in_inventory]
gate:
  batch/hdfs/nn-0/namenode: [refuse, HDFS_STRANGER]
  batch/hdfs/nn-0/zkfc: [refuse, HDFS_STRANGER]
  batch/hdfs/nn-1/namenode: [refuse, HDFS_STRANGER]
  batch/hdfs/nn-1/zkfc: [refuse, HDFS_STRANGER]
  batch/hdfs/jn-0/journalnode: [refuse, HDFS_JOURNAL_QUORUM, HDFS_STRANGER]
  batch/hdfs/jn-3/journalnode: [refuse, HDFS_STRANGER]
  batch/hdfs/jn-2/journalnode: [refuse, HDFS_JOURNAL_QUORUM, HDFS_STRANGER]
  batch/hdfs/dn-1/datanode: [refuse, HDFS_STRANGER]
  batch/hdfs/dn-2/datanode: [refuse, HDFS_STRANGER]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [refuse, HDFS_STRANGER]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_STRANGER]
