description: A healthy server also lists a metastore that the inventory lacks.
state: healthy
changes:
  servers:
    3:
      conf: {hive.metastore.uris: 'thrift://old:9083,thrift://node2:9083'}
checks:
  HIVE_SERVER_DOWN:
    severity: ok
    objects: []
    causes: [hive.server.unknown_metastore]
