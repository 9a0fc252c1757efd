description: orders has no restart strategy, unless its code sets one, so the first error ends it.
state: healthy
changes:
  jobs:
    0: {restarts: false}
checks:
  FLINK_JOB_RESTARTING:
    severity: ok
    objects: []
    causes: [flink.restarts.no_strategy]
