description: 'orders: 1 restart in 10 m, the last: OutOfMemoryError: Metaspace.'
state: healthy
changes:
  jobs:
    0:
      failures:
      - {age_s: 60.0, cause: 'OutOfMemoryError: Metaspace'}
checks:
  FLINK_JOB_RESTARTING:
    severity: warning
    objects: [orders]
    causes: [jvm.metaspace_full]
