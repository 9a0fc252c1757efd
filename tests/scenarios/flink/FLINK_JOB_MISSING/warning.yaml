description: 'orders: it is FAILING, for 2 m 50 s.'
source: https://github.com/apache/flink-cdc/issues/72
state: healthy
changes:
  jobs:
    0: {tasks_running: $remove, state: FAILING, in_state_s: 170.0}
checks:
  FLINK_JOB_MISSING:
    severity: warning
    objects: [orders]
    causes: [flink.stuck.task_hangs]
