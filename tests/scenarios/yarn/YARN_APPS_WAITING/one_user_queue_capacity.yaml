description: One user has the queue's capacity.
source: https://github.com/microsoft/pai/issues/190
state: healthy
changes:
  totals: {total_mb: 100000}
  queues:
  - {path: root.default, share_percent: 90.0, most_percent: 100.0, used_percent: 90.0, used_mb: 90000, user_limit_factor: 1.0}
  apps:
  - {id: a1, state: RUNNING, user: core, queue: default, used_mb: 90000}
  - {id: a2, state: ACCEPTED, user: core, queue: default, age_s: 1800.0, diagnostics: It is Activated}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [default]
    causes: [yarn.pending.user_limit, yarn.pending.largest_app]
