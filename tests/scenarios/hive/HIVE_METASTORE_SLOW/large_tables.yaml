description: All metastores are slow and their database has very large tables.
state: healthy
changes:
  servers:
    0: {canary_ms: 8000.0}
    1: {canary_ms: 8000.0}
  database:
    where: db
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1, TBL_COL_PRIVS: 300000000,
      PART_COL_STATS: 21000000}
checks:
  HIVE_METASTORE_SLOW:
    severity: warning
    objects: [prod/hive/node1/metastore, prod/hive/node2/metastore]
    causes: [hive.database.many_privileges, hive.database.many_partitions]
