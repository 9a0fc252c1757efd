description: 'orders: the last one took 6 m 40 s; the timeout is 10 m.'
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {id: $remove, path: $remove, took_s: 400.0, size_bytes: 9000}
checks:
  FLINK_CHECKPOINT_SLOW:
    severity: warning
    objects: [orders]
    causes: [flink.slow_checkpoint.small_state]
