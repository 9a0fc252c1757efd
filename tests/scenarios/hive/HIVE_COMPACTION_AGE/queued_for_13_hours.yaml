description: A compaction has been queued for 13 hours.
state: healthy
changes:
  compactions:
  - {table: a.b, state: initiated, queued_at: '2026-12-25T14:26:16.890572Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: critical
    objects: [a.b]
    causes: [hive.compaction.workers_idle]
