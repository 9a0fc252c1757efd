description: The queue's limit for masters is reached.
state: healthy
changes:
  apps:
    0: {state: ACCEPTED, age_s: 900.0, diagnostics: Queue's AM resource limit exceeded.}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.queue_masters]
