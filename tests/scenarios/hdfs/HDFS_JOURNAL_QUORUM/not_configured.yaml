description: The NameNodes do not write to some JournalNodes of the inventory.
source: https://zdatainc.com/2015/09/add-journalnode-to-ambari-managed-hadoop-cluster/
state: healthy_2
changes:
  expected:
    11: {name: prod/hdfs/jn4/journalnode, role: journalnode, host: jn4, address: 10.0.9.0, port: 8485}
    12: {name: prod/hdfs/jn5/journalnode, role: journalnode, host: jn5, address: 10.0.9.1, port: 8485}
  journalnodes:
    3: {instance: prod/hdfs/jn4/journalnode, promised_epoch: 0}
    4: {instance: prod/hdfs/jn5/journalnode, promised_epoch: 0}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: warning
    objects: [prod/hdfs/jn4/journalnode, prod/hdfs/jn5/journalnode]
    causes: [hdfs.journal.not_configured]
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [refuse, HDFS_JOURNAL_QUORUM]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [refuse, HDFS_JOURNAL_QUORUM]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [refuse, HDFS_JOURNAL_QUORUM]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [refuse, HDFS_JOURNAL_QUORUM]
