description: orders started 5 m ago from checkpoint 77.
state: healthy
changes:
  jobs:
    0:
      age_s: 300.0
      in_state_s: 290.0
      checkpoints:
        restored: {id: 77, age_s: 295.0}
checks:
  FLINK_JOB_RESTARTING:
    severity: ok
    objects: []
    causes: [flink.restarts.recovered]
