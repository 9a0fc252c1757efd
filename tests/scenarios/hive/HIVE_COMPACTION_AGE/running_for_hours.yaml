description: A compaction has run for hours, which is only a notice.
state: healthy
changes:
  compactions:
  - {id: 1, table: shop.t, state: working, started_at: '2026-12-26T01:56:16.891000Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: ok
    objects: []
    causes: [hive.compaction.long_running]
