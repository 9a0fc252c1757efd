description: The queue has no capacity for the label.
state: healthy
changes:
  nodes:
    0:
      labels: [gpu]
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'Application is Activated, waiting for
        resources to be assigned for AM. AM Partition = gpu ; Queue''s Absolute capacity = 0.0 % ;'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_label_capacity]
