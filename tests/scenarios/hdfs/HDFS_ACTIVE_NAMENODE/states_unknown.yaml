description: The NameNodes do not report their states.
state: healthy_3
changes:
  namenodes:
    0: {state: $remove, error: access denied, error_kind: answered}
    1: {state: $remove, error: access denied, error_kind: answered}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode, batch/hdfs/nn-1/namenode]
    causes: [hdfs.active_namenode]
gate:
  batch/hdfs/nn-0/namenode: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-0/zkfc: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-1/namenode: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-1/zkfc: [wait, HDFS_ACTIVE]
  batch/hdfs/jn-0/journalnode: [wait, HDFS_ACTIVE]
  batch/hdfs/jn-1/journalnode: [wait, HDFS_ACTIVE]
  batch/hdfs/jn-2/journalnode: [wait, HDFS_ACTIVE]
  batch/hdfs/dn-1/datanode: [wait, HDFS_ACTIVE]
  batch/hdfs/dn-2/datanode: [wait, HDFS_ACTIVE]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [wait, HDFS_ACTIVE]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [wait, HDFS_ACTIVE]
