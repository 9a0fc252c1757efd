description: An application's lifetime ends soon.
state: healthy_2
changes:
  apps:
    0: {left_s: 300.0}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.lifetime_ends]
