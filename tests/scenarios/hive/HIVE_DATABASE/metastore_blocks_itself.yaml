description: A metastore that creates its own tables waits for its own lock.
source: https://github.com/kube-reporting/metering-operator/pull/1465
state: healthy
changes:
  database:
    where: db
    blockers:
    - {pid: 88, program: PostgreSQL JDBC Driver, address: 127.175.1.1, waited_s: 900.0}
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1}
checks:
  HIVE_DATABASE:
    severity: critical
    objects: [db]
    causes: [hive.database.blocked_by_metastore]
