description: No cores are free.
state: healthy
changes:
  nodes:
    0: {free_cores: 1}
    1: {free_cores: 1}
    2: {free_cores: 1}
    3: {free_cores: 1}
  apps:
    3:
      id: w
      state: ACCEPTED
      queue: root.default
      age_s: 900.0
      diagnostics: Application is Activated, waiting for resources to be assigned for AM.
      wants:
      - {count: 1, mb: 512, cores: 2}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_cores]
