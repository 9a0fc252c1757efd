description: 'orders: 3 restarts in 10 m, the last: java.lang.OutOfMemoryError: Direct buffer memory.'
source: https://github.com/apache/fluss/issues/2236
state: healthy
changes:
  jobs:
    0:
      failures:
      - {age_s: 30.0, cause: 'java.lang.OutOfMemoryError: Direct buffer memory'}
      - {age_s: 30.0, cause: 'java.lang.OutOfMemoryError: Direct buffer memory'}
      - {age_s: 30.0, cause: 'java.lang.OutOfMemoryError: Direct buffer memory'}
checks:
  FLINK_JOB_RESTARTING:
    severity: critical
    objects: [orders]
    causes: [flink.direct_memory_full]
