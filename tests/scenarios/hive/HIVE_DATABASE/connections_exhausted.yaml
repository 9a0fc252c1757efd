description: The database is running out of connections.
state: healthy
changes:
  database_load:
    connections: 97
    most_connections: 100
    clients: {spark from 10.0.0.1: 60}
checks:
  HIVE_DATABASE:
    severity: warning
    objects: ['127.175.1.1:5433/metastore']
    causes: [hive.database.connections]
