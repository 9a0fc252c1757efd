description: Many containers were preempted.
state: healthy
changes:
  apps:
    0: {preempted: 40}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.preempted]
