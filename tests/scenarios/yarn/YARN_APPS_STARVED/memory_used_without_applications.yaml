description: Memory is used without applications.
state: healthy_2
changes:
  apps: []
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.orphaned_memory]
