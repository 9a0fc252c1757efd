description: The server of a running compaction has restarted, which is only a notice at first.
state: healthy
changes:
  servers:
    3:
      metrics: {uptime_s: 1000.0}
  compactions:
  - {table: shop.t, state: working, started_at: '2026-12-26T02:52:56.890572Z', worker: node4-61}
checks:
  HIVE_COMPACTION_AGE:
    severity: ok
    objects: []
    causes: [hive.compaction.worker_restarted]
