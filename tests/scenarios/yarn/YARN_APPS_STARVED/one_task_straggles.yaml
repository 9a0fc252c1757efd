description: One task straggles.
state: healthy_2
changes:
  apps:
    0: {kind: MAPREDUCE, age_s: 10800.0, containers: 2, progress: 99.0}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.stragglers]
