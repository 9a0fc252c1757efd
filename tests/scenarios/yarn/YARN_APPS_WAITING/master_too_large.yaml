description: The master is too large.
state: healthy
changes:
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: '(Resource request: <memory:4096, vCores:1>
        exceeds the available'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.too_large]
