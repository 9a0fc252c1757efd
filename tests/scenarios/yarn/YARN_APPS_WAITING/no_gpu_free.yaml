description: No GPU is free.
state: healthy
changes:
  nodes:
    0: {free_gpus: 0}
    1: {free_gpus: 0}
    2: {free_gpus: 0}
    3: {free_gpus: 0}
  apps:
    3:
      id: w
      state: ACCEPTED
      queue: root.default
      age_s: 900.0
      diagnostics: Application is Activated, waiting for resources to be assigned for AM.
      wants:
      - {count: 1, mb: 512, gpus: 1}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_gpus]
