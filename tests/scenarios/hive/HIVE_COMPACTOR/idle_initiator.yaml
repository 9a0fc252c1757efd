description: Many writes are uncompacted, and nothing was compacted for a week.
state: healthy
changes:
  compactions: []
  database:
    where: db
    rows: {TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1, COMPLETED_TXN_COMPONENTS: 200000}
checks:
  HIVE_COMPACTOR:
    severity: ok
    objects: []
    causes: [hive.compactor.idle]
