description: Checkpoints fail with an error that no log rule knows.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {age_s: 400.0}
        failed: {id: 1441, age_s: 30.0, error: Odd.}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: warning
    objects: [orders]
    causes: [flink.checkpoint.failing]
