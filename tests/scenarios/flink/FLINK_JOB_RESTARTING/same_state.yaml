description: 'orders: 4 restarts in 10 m, the last: com.example.OddException: no more; no checkpoint completed between
  them.'
source: https://www.alibabacloud.com/help/en/flink/realtime-flink/support/faq-about-checkpoints-or-savepoints-of-a-deployment
state: healthy
changes:
  jobs:
    0:
      tasks_running: $remove
      state: RESTARTING
      checkpoints: {completed: $remove}
      failures:
      - {age_s: 2.0, cause: 'com.example.OddException: no more'}
      - {age_s: 40.0, cause: 'com.example.OddException: no more'}
      - {age_s: 80.0, cause: 'com.example.OddException: no more'}
      - {age_s: 130.0, cause: 'com.example.OddException: no more'}
checks:
  FLINK_JOB_RESTARTING:
    severity: critical
    objects: [orders]
    causes: [flink.restarts.unknown_error, flink.restarts.same_state]
