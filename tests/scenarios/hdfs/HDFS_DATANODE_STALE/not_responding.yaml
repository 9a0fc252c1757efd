description: A DataNode with a recent heartbeat does not respond.
state: healthy_3
changes:
  datanodes:
    0: {contact_age_s: $remove}
    1: {contact_age_s: $remove}
    2: {contact_age_s: $remove}
    3: {contact_age_s: $remove}
  datanode_probes:
    0: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
    1: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
    2: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
    3: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
checks:
  HDFS_DATANODE_STALE:
    severity: unknown
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [check.query_failed]
gate:
  batch/hdfs/nn-0/namenode: [wait, HDFS_SILENT]
  batch/hdfs/nn-0/zkfc: [wait, HDFS_SILENT]
  batch/hdfs/nn-1/namenode: [wait, HDFS_SILENT]
  batch/hdfs/nn-1/zkfc: [wait, HDFS_SILENT]
  batch/hdfs/jn-0/journalnode: [wait, HDFS_SILENT]
  batch/hdfs/jn-1/journalnode: [wait, HDFS_SILENT]
  batch/hdfs/jn-2/journalnode: [wait, HDFS_SILENT]
  batch/hdfs/dn-1/datanode: [wait, HDFS_SILENT]
  batch/hdfs/dn-2/datanode: [wait, HDFS_SILENT]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [wait, HDFS_SILENT]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [wait, HDFS_SILENT]
