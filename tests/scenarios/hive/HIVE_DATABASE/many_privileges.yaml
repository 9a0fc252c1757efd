description: A privilege table has millions of rows.
state: healthy
changes:
  database:
    where: db
    rows: {TXN_COMPONENTS: $remove, COMPLETED_TXN_COMPONENTS: $remove, TXN_TO_WRITE_ID: $remove, TXNS: 1, TBL_PRIVS: 30000000}
checks:
  HIVE_DATABASE:
    severity: ok
    objects: []
    causes: [hive.database.many_privileges]
