description: orders writes no checkpoints, so a restart loses its state, and sinks that commit on checkpoints show no
  data.
state: healthy
changes:
  jobs:
    0:
      checkpoints: {}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: ok
    objects: []
    causes: [flink.checkpoint.disabled]
