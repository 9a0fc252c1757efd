description: A compaction failed repeatedly without an error message.
state: healthy
changes:
  compactions:
  - {id: 2, table: shop.t, state: failed, kind: major, failures: 2}
checks:
  HIVE_COMPACTION_FAILED:
    severity: critical
    objects: [shop.t]
    causes: [hive.compaction.cause_unknown, hive.compaction.retry]
