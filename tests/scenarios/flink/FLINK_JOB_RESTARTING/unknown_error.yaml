description: 'orders: 1 restart in 10 m, the last: IOException: odd.'
state: healthy
changes:
  jobs:
    0:
      failures:
      - {age_s: 10.0, cause: 'IOException: odd'}
checks:
  FLINK_JOB_RESTARTING:
    severity: warning
    objects: [orders]
    causes: [flink.restarts.unknown_error]
