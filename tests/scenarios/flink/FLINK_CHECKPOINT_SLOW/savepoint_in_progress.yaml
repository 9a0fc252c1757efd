description: orders has been writing a savepoint for 4 m 40 s.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        saving: {id: 9, age_s: 280.0, is_savepoint: true}
checks:
  FLINK_CHECKPOINT_SLOW:
    severity: ok
    objects: []
    causes: [flink.checkpoint.savepoint_in_progress]
