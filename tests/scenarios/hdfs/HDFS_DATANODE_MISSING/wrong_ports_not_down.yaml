description: DataNodes on other ports are not taken for down.
state: healthy_3
changes:
  datanodes:
    0: {port: 50010}
    1: {port: 50010}
    2: {port: 50010}
    3: {port: 50010}
  datanode_probes:
    0: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
    1: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
    2: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
    3: {uptime_s: $remove, error: nothing listens on its port, error_kind: not_running}
checks:
  HDFS_DATANODE_MISSING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode, batch/hdfs/dn-3/datanode, batch/hdfs/dn-4/datanode]
    causes: [hdfs.inventory.wrong_port]
gate:
  batch/hdfs/nn-0/namenode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-0/zkfc: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-1/namenode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-1/zkfc: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/jn-0/journalnode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/jn-1/journalnode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/jn-2/journalnode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/dn-1/datanode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/dn-2/datanode: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [refuse, HDFS_SILENT, HDFS_STRANGER]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [refuse, HDFS_SILENT, HDFS_STRANGER]
