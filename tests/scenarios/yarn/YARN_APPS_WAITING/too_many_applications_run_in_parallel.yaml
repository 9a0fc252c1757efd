description: Too many applications run in parallel.
state: healthy
changes:
  queues:
    2: {most_apps: 2}
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.parallel_apps]
