description: 'orders: it runs 0 of 4 tasks (4 deploying), for 20 m.'
state: healthy
changes:
  jobs:
    0:
      tasks_running: $remove
      age_s: 1200.0
      in_state_s: 1200.0
      tasks_deploying: 4
      checkpoints: {completed: $remove}
checks:
  FLINK_JOB_MISSING:
    severity: warning
    objects: [orders]
    causes: [flink.stuck.deploying]
