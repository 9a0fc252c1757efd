description: The queue has no capacity.
source: https://github.com/apache/hadoop/pull/8618
state: healthy
changes:
  queues:
  - {path: root.auto.a, share_percent: 0.0, most_percent: 0.0, masters_limit_mb: 0}
  apps:
  - {id: application_1_8, state: ACCEPTED, queue: root.auto.a, age_s: 1800.0}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.auto.a]
    causes: [yarn.pending.no_capacity]
