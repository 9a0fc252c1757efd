description: No NameNode has been active for a while.
state: healthy_3
changes:
  namenodes:
    0: {state: standby}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.active.no_election]
gate:
  batch/hdfs/nn-0/namenode: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [wait, HDFS_ACTIVE]
  batch/hdfs/jn-1/journalnode: [wait, HDFS_ACTIVE]
  batch/hdfs/jn-2/journalnode: [wait, HDFS_ACTIVE]
  batch/hdfs/dn-1/datanode: [wait, HDFS_ACTIVE]
  batch/hdfs/dn-2/datanode: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [wait, HDFS_ACTIVE]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [wait, HDFS_ACTIVE]
