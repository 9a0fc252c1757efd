description: A large job waits for more containers.
state: healthy
changes:
  apps:
    0:
      age_s: 9000.0
      wants:
      - {count: 90, mb: 2000}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.wants_containers]
