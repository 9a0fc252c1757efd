description: 'orders: no checkpoint for at least 1 d; the last one failed: Asynchronous task checkpoint failed.'
source: https://553668.com/manong/1035920.html
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: $remove
        failed: {age_s: 20.0, error: Asynchronous task checkpoint failed.}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: critical
    objects: [orders]
    causes: [flink.async_checkpoint_failed]
