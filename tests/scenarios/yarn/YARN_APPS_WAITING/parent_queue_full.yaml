description: A parent queue is full.
state: healthy
changes:
  queues:
    2: {full_above: root.team}
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'Application is Activated, waiting for
        resources to be assigned for AM.'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.queue_full]
