description: The state of orders is 400.0 GiB.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {id: $remove, path: $remove, took_s: 15.0, size_bytes: 429496729600}
checks:
  FLINK_CHECKPOINT_SLOW:
    severity: ok
    objects: []
    causes: [flink.slow_checkpoint.large_state]
