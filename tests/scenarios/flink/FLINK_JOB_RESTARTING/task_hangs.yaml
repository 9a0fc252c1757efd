description: 'orders: 1 restart in 10 m, the last: IOException: Connection reset by peer.'
state: healthy
changes:
  jobs:
    0:
      state: FAILING
      in_state_s: 400.0
      failures:
      - {age_s: 400.0, cause: 'IOException: Connection reset by peer'}
checks:
  FLINK_JOB_RESTARTING:
    severity: warning
    objects: [orders]
    causes: [flink.stuck.task_hangs, log.unmatched_error]
