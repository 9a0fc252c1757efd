description: The database refused connections earlier.
state: healthy
changes:
  database_load: {connections: 5, most_connections: 151, refused: 12}
checks:
  HIVE_DATABASE:
    severity: ok
    objects: []
    causes: [hive.database.refused_connections]
