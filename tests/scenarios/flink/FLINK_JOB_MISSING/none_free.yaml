description: 'orders: it runs 0 of 4 tasks, for 1 d.'
source: https://github.com/datavane/tis/issues/331
state: healthy
changes:
  taskmanagers: {1: $remove, 2: $remove}
  jobs:
    0:
      tasks_running: $remove
      tasks_waiting: 4
      failures:
      - {age_s: 20.0, cause: 'NoResourceAvailableException: Could not acquire the minimum required resources.'}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.slots.none_free]
