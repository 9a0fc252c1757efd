description: 'orders: it runs 0 of 4 tasks, for 20 m.'
state: healthy
changes:
  expected: $remove
  jobmanagers:
    0:
      setup: {elastic: true}
    1:
      setup: {elastic: true}
  taskmanagers: []
  jobs:
    0:
      tasks_running: $remove
      age_s: 1200.0
      in_state_s: 1200.0
      tasks_waiting: 4
      checkpoints: {completed: $remove}
checks:
  FLINK_JOB_MISSING:
    severity: warning
    objects: [orders]
    causes: [flink.slots.not_provisioned]
