description: A MapReduce job runs for hours.
state: healthy
changes:
  apps:
    0: {kind: MAPREDUCE, age_s: 40000.0}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.long_job]
