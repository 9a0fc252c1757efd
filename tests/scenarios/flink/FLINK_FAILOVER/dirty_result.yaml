description: '22: failed before it ran, and its result crashes each new leader: hdfs:///flink/ha/job-result-store/prod/22_DIRTY.json.'
state: healthy
changes:
  stuck_results: ['22']
checks:
  FLINK_FAILOVER:
    severity: critical
    objects: ['22']
    causes: [flink.failover.dirty_result]
