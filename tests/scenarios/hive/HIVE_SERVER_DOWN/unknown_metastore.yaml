description: A failing server uses a metastore that the inventory lacks.
source: https://github.com/apache/ambari/pull/2932
state: healthy
changes:
  servers:
    3:
      canary_ms: $remove
      failure: error
      error: no answer
      conf: {hive.metastore.uris: 'thrift://old1:9083'}
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.server.unknown_metastore, hive.server.returns_errors]
