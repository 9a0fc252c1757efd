description: A running application has no master.
state: healthy_2
changes:
  apps:
    0: {containers: 0, used_mb: 0}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.no_master]
