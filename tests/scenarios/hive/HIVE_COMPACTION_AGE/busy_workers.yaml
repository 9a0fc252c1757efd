description: A compaction is queued behind one that started recently.
state: healthy
changes:
  compactions:
  - {table: a.t, state: initiated, queued_at: '2026-12-26T01:26:16.890572Z'}
  - {table: a.u, state: working, started_at: '2026-12-26T03:26:16.890572Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: warning
    objects: [a.t]
    causes: [hive.compaction_age]
