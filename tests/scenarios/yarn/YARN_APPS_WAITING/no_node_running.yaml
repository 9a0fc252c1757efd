description: No node is running.
state: healthy
changes:
  apps:
    0: {state: ACCEPTED, age_s: 1800.0, diagnostics: Skipping AM assignment as cluster resource is empty.}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.no_nodes]
