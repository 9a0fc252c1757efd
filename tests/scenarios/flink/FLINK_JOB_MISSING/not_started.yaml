description: 'orders: it runs 0 of 4 tasks, for 1 d.'
state: healthy
changes:
  jobs:
    0: {tasks_running: $remove}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.stuck.not_started]
