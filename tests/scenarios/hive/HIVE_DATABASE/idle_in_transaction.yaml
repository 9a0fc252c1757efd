description: A database session has been idle in a transaction for long.
state: healthy
changes:
  database_load:
    connections: 1
    most_connections: 100
    clients: {hive from 10.0.0.1: 1}
    longest:
    - {pid: 7, user: hive, address: 10.0.0.1, is_idle: true, elapsed_s: 4000.0, sql: SELECT 1 FROM "TBLS" FOR UPDATE}
checks:
  HIVE_DATABASE:
    severity: ok
    objects: []
    causes: [hive.database.idle_in_transaction]
