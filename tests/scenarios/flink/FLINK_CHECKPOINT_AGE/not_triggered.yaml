description: 'orders: no checkpoint for at least 1 d.'
source: https://github.com/apache/flink-cdc/issues/216
state: healthy
changes:
  jobs:
    0:
      checkpoints: {completed: $remove}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: critical
    objects: [orders]
    causes: [flink.checkpoint.not_triggered]
