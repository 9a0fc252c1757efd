description: A statement has run for long in the database.
state: healthy
changes:
  database_load:
    connections: 20
    most_connections: 151
    long_running: 1
    longest:
    - {pid: 7, user: hive, address: node1, elapsed_s: 40.0, sql: select "CTC_PARTITION" from "COMPLETED_TXN_COMPONENTS"}
checks:
  HIVE_DATABASE:
    severity: ok
    objects: []
    causes: [hive.database.long_statement]
