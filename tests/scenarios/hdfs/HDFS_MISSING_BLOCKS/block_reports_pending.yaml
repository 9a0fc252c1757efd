description: DataNodes have not reported since a failover.
source: https://github.com/apache/hadoop/pull/467
state: healthy_2
changes:
  namenodes:
    0: {reported_datanodes: 3}
  datanodes:
    2: {block_report_age_s: $remove, blocks: $remove}
  replicated_blocks: {low_redundancy: 60000, missing: 20000}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: []
    causes: [hdfs.missing.block_reports_pending]
