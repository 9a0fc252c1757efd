description: The queue was removed.
state: healthy_2
changes:
  totals: {apps_running: 0}
  apps:
    0: {id: application_1_0002, state: ACCEPTED, name: job2, queue: root.old, containers: 0, used_mb: 0}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.old]
    causes: [yarn.pending.unknown]
