description: COMPLETED_TXN_COMPONENTS has millions of rows.
source: https://github.com/apache/hive/pull/4970
state: healthy
changes:
  database:
    where: db
    rows: {TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1, COMPLETED_TXN_COMPONENTS: 3000000}
checks:
  HIVE_TXN_TABLES:
    severity: critical
    objects: [COMPLETED_TXN_COMPONENTS]
    causes: [hive.txn_tables.large]
