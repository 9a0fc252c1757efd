description: TXNS has 600,000 rows.
state: healthy
changes:
  database:
    where: db
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 600000}
checks:
  HIVE_TXN_TABLES:
    severity: warning
    objects: [TXNS]
    causes: [hive.txn_tables.large]
