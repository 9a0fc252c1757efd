description: 'orders: the server does not report it.'
source: https://github.com/lyft/flinkk8soperator/issues/201
state: healthy
changes:
  jobs:
    0: {checkpoints: $remove, age_s: 600.0, in_state_s: 600.0}
checks:
  FLINK_CHECKPOINT_SLOW:
    severity: unknown
    objects: [orders]
    causes: [flink.jobs.unread]
