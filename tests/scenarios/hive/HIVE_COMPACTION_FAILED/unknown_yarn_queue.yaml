description: YARN rejects the compaction's job because its queue does not exist.
state: healthy
changes:
  compactions:
  - {table: shop.t, state: failed, failures: 1, error: 'submitted by user hive to unknown queue: a'}
checks:
  HIVE_COMPACTION_FAILED:
    severity: warning
    objects: [shop.t]
    causes: [hive.compaction.queue_rejected, hive.compaction.retry]
