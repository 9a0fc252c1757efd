description: The label's maximum is reached.
state: healthy
changes:
  nodes:
    0:
      labels: [gpu]
  queues:
    2:
      labels:
      - {label: gpu, share_percent: 10.0, most_percent: 30.0, used_percent: 30.0}
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'Application is Activated, waiting for
        resources to be assigned for AM.', label: gpu}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.label_full]
