description: 'orders: no checkpoint for at least 1 d; it is RESTARTING.'
source: https://github.com/lightbend/cloudflow/issues/817
state: healthy
changes:
  jobs:
    0:
      tasks_running: $remove
      state: RESTARTING
      checkpoints: {completed: $remove}
      failures:
      - {age_s: 1.0, cause: 'IllegalArgumentException: bad record'}
      - {age_s: 5.0, cause: 'IllegalArgumentException: bad record'}
      - {age_s: 9.0, cause: 'IllegalArgumentException: bad record'}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: critical
    objects: [orders]
    causes: [flink.stuck.restarting]
