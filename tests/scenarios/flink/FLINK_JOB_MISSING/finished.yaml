description: 'orders: not running: FINISHED 1 m ago.'
state: healthy
changes:
  jobs:
    0: {state: FINISHED, in_state_s: 60.0}
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.job.finished]
