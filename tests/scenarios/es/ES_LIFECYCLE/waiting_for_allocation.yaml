description: 'The check reports warning: migrate/check-migration is stuck (1 index: logs-2).'
state: healthy
changes:
  indices: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs-2, action: migrate, step: check-migration, since: '2026-11-22T00:00:00Z'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs-2]
    causes: [es.lifecycle.waiting_for_allocation]
