description: A decommission does not end although no block is degraded.
source: https://github.com/apache/hadoop/pull/8295
state: healthy
changes:
  datanodes:
    0: {volumes: $remove}
    1:
      volumes: $remove
      admin_state: decommissioning
      leaving: {low_redundancy: 2, only_copies: 0, open_files: 0, for_s: 90000.0}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
    5: {volumes: $remove}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-2/datanode]
    causes: [hdfs.leaving.no_target]
gate:
  batch/hdfs/nn-0/namenode: [ok]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [ok]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [ok]
  batch/hdfs/jn-1/journalnode: [ok]
  batch/hdfs/jn-2/journalnode: [ok]
  batch/hdfs/dn-1/datanode: [refuse, HDFS_DRAIN]
  batch/hdfs/dn-2/datanode: [refuse, HDFS_DRAIN]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_DRAIN]
