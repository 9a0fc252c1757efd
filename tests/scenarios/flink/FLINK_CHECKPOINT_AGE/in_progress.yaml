description: 'orders: no checkpoint for 1 h 6 m.'
state: healthy
changes:
  jobs:
    0:
      age_s: 9000.0
      in_state_s: 9000.0
      checkpoints:
        completed: {id: $remove, took_s: $remove, size_bytes: $remove, path: $remove, age_s: 4000.0}
        running: {age_s: 3900.0}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: critical
    objects: [orders]
    causes: [flink.checkpoint.in_progress]
