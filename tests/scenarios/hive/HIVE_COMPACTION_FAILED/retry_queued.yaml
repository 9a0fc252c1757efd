description: A queued retry does not hide the earlier failure.
state: healthy
changes:
  compactions:
  - {table: a.t, state: initiated, queued_at: '2026-12-26T03:26:16.890572Z', failures: 1, error: Permission denied}
checks:
  HIVE_COMPACTION_FAILED:
    severity: ok
    objects: []
    causes: [hive.compaction.retrying]
