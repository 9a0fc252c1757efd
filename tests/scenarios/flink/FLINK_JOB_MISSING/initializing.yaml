description: 'orders: it is INITIALIZING, for 1 d.'
state: healthy
changes:
  jobs:
    0: {tasks_running: $remove, state: INITIALIZING}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.stuck.initializing]
