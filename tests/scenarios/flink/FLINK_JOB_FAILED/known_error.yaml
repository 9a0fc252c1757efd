description: 'orders: failed 1 d ago: OutOfMemoryError: Metaspace.'
state: healthy
changes:
  jobs:
    0:
      tasks_running: $remove
      state: FAILED
      failures:
      - {age_s: 60.0, cause: 'OutOfMemoryError: Metaspace'}
checks:
  FLINK_JOB_FAILED:
    severity: critical
    objects: [orders]
    causes: [jvm.metaspace_full]
