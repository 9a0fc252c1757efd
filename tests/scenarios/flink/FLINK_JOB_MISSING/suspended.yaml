description: A job stays suspended after its JobManager lost the leadership.
state: healthy
changes:
  jobs:
    0: {state: SUSPENDED, tasks_running: 0}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.stuck.suspended]
