description: A compaction has run for more than a day.
state: healthy
changes:
  compactions:
  - {id: 1, table: shop.t, state: working, started_at: '2026-12-24T03:26:16.891000Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: warning
    objects: [shop.t]
    causes: [hive.compaction.long_running]
