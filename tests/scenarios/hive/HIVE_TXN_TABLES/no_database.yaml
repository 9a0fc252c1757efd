description: The inventory names no database.
state: healthy
changes:
  database: {}
checks:
  HIVE_TXN_TABLES:
    severity: unknown
    objects: []
    causes: [hive.txn_tables.no_database]
