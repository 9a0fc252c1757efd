description: A decommissioning DataNode has not sent a block report.
state: healthy
changes:
  datanodes:
    0:
      block_report_age_s: $remove
      volumes: $remove
      admin_state: decommissioning
      leaving: {low_redundancy: 0, only_copies: 0, open_files: 0, for_s: 90000.0}
    1: {volumes: $remove}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
    5: {volumes: $remove}
checks:
  HDFS_BLOCK_REPORT_AGE:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.block_report_age]
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.no_block_report]
