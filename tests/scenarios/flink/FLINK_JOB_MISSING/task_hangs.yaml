description: 'orders: it is CANCELLING, for 1 d.'
state: healthy
changes:
  jobs:
    0: {tasks_running: $remove, state: CANCELLING}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.stuck.task_hangs]
