description: One metastore runs an older Hive than the other servers.
state: healthy
changes:
  servers:
    0: {version: 3.1.3}
checks:
  HIVE_METASTORE_DOWN:
    severity: ok
    objects: []
    causes: [hive.server.mixed_versions]
  HIVE_SERVER_DOWN:
    severity: ok
    objects: []
    causes: [hive.server.newer_than_metastore]
