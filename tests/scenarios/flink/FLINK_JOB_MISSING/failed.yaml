description: 'orders: not running: FAILED 1 d ago.'
state: healthy
changes:
  jobs:
    0:
      tasks_running: $remove
      state: FAILED
      failures:
      - {age_s: 60.0, cause: 'OutOfMemoryError: Metaspace'}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.job.failed]
