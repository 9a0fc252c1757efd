description: MySQL sessions wait for a table lock.
state: healthy
changes:
  database:
    where: db
    locks_read: false
    table_waits: {sessions: 7, longest_s: 90}
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1}
checks:
  HIVE_DATABASE:
    severity: critical
    objects: [db]
    causes: [hive.database.table_locked]
