description: The metastores are connected to a read-only database.
state: healthy
changes:
  database_load:
    clients: {reports from 10.9.9.9: 30}
    in_use: true
    read_only: true
    own_sessions: 20
checks:
  HIVE_DATABASE:
    severity: warning
    objects: ['127.175.1.1:5433/metastore']
    causes: [hive.database.read_only]
