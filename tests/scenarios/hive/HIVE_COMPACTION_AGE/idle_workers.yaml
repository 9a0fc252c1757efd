description: A compaction is queued while none is running.
state: healthy
changes:
  compactions:
  - {table: a.t, state: initiated, queued_at: '2026-12-26T01:26:16.890572Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: warning
    objects: [a.t]
    causes: [hive.compaction.workers_idle]
