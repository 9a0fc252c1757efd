description: Two queues wait for different reasons.
state: healthy
changes:
  apps:
    3: {id: w, state: ACCEPTED, queue: root.batch, age_s: 900.0, diagnostics: 'Application is Activated, waiting for resources
        to be assigned for AM.', label: gpu}
    4: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: Queue's AM resource limit exceeded.}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.batch, root.default]
    causes: [yarn.pending.queue_masters, yarn.pending.no_label]
