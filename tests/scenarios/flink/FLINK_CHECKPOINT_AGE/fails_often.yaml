description: 40 of the 100 checkpoints of orders failed.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        failed: {age_s: 90.0}
        count_begun: 100
        count_failed: 40
checks:
  FLINK_CHECKPOINT_AGE:
    severity: ok
    objects: []
    causes: [flink.checkpoint.fails_often]
