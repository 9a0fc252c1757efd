description: A compaction is queued and no server has workers.
state: healthy
changes:
  servers:
    2:
      conf: {hive.compactor.worker.threads: '0'}
    3:
      conf: {hive.compactor.worker.threads: '0'}
  compactions:
  - {table: a.t, state: initiated, queued_at: '2026-12-26T01:26:16.890572Z'}
checks:
  HIVE_COMPACTION_AGE:
    severity: warning
    objects: [a.t]
    causes: [hive.compactor.no_workers]
