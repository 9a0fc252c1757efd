description: 'orders: it is RESTARTING, for 1 d.'
source: https://github.com/streamnative/pulsar-flink/issues/256
state: healthy
changes:
  jobs:
    0:
      tasks_running: $remove
      state: RESTARTING
      failures:
      - {age_s: 5.0, cause: 'StateMigrationException: The new state typeSerializer for operator state must not be incompatible.'}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.stuck.restarting]
