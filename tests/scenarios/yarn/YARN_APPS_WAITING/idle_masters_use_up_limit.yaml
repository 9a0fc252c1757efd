description: Idle masters use up the limit.
state: healthy
changes:
  apps:
    0: {containers: 1}
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: Queue's AM resource limit exceeded.}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.queue_masters, yarn.pending.idle_masters]
