description: The initiator of Hive 3 fails on a table and reports the state `attempted`.
state: healthy
changes:
  compactions:
  - {id: 1, table: shop.t, state: attempted}
checks:
  HIVE_COMPACTION_FAILED:
    severity: warning
    objects: [shop.t]
    causes: [hive.compaction.cause_unknown, hive.compaction.retry]
