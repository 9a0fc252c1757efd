description: 'orders: the last one expired after 3 m; the timeout is 3 m.'
source: https://github.com/apache/flink-cdc/issues/273
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: $remove
        timeout_s: 180.0
        failed: {id: 17, age_s: 280.0, error: Checkpoint expired before completing.}
checks:
  FLINK_CHECKPOINT_SLOW:
    severity: critical
    objects: [orders]
    causes: [flink.checkpoint.in_progress]
