description: A short wait is a notice.
state: healthy
changes:
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 90.0, diagnostics: Queue's AM resource limit exceeded.}
checks:
  YARN_APPS_WAITING:
    severity: ok
    objects: []
    causes: [yarn.app.waiting]
