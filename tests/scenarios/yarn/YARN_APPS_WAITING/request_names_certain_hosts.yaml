description: The request names certain hosts.
state: healthy
changes:
  apps:
    3:
      id: w
      state: ACCEPTED
      queue: root.default
      age_s: 900.0
      diagnostics: Application is Activated, waiting for resources to be assigned for AM.
      wants:
      - {count: 1, mb: 512, placed: true}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.locality]
