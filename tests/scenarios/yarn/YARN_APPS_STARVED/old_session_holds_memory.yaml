description: An old session holds memory.
state: healthy_2
changes:
  apps:
    0: {name: Zeppelin, age_s: 86400.0, used_mb: 204800}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.large_session]
