description: A large application fills the nodes.
state: healthy
changes:
  nodes:
    0: {free_mb: 0}
    1: {free_mb: 0}
    2: {free_mb: 0}
    3: {free_mb: 0}
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'Application is Activated, waiting for
        resources to be assigned for AM.'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_memory, yarn.pending.largest_app]
