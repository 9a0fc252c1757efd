description: orders runs 2 times, so it may write everything twice.
state: healthy
changes:
  declared: $remove
  jobs:
    1:
      id: b
      name: orders
      age_s: 86400.0
      in_state_s: 86400.0
      tasks: 4
      tasks_running: 4
      checkpoints:
        interval_s: 60.0
        completed: {age_s: 5.0}
      failures: []
      pressure: {}
      restarts: true
      parallelism: 2
checks:
  FLINK_JOB_MISSING:
    severity: ok
    objects: []
    causes: [flink.job.duplicated]
