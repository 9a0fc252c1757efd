description: The state store is stuck.
state: healthy_2
changes:
  totals: {apps_running: 0}
  apps:
    0: {state: NEW_SAVING}
checks:
  YARN_APPS_WAITING:
    severity: critical
    objects: [root.default]
    causes: [yarn.pending.state_store]
