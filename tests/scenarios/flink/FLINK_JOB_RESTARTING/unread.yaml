description: 'orders: late.'
state: healthy
changes:
  jobs:
    0: {checkpoints: $remove, failures: $remove, unread: late}
checks:
  FLINK_JOB_RESTARTING:
    severity: unknown
    objects: [orders]
    causes: [flink.jobs.unread]
