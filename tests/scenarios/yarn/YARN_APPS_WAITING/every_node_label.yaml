description: Every node has a label.
state: healthy
changes:
  nodes:
    0:
      labels: [core]
    1:
      labels: [core]
    2:
      labels: [core]
    3:
      labels: [core]
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'Application is Activated, waiting for
        resources to be assigned for AM.'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.all_labelled]
