description: MySQL sessions wait behind an ALTER TABLE.
source: https://www.csdndocs.com/article/4448922
state: healthy
changes:
  database:
    where: db
    locks_read: false
    table_waits: {sessions: 7, altering: 3, longest_s: 14207}
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1}
checks:
  HIVE_DATABASE:
    severity: critical
    objects: [db]
    causes: [hive.database.table_locked, hive.database.altering]
