description: One of two metastores refuses connections.
state: healthy
changes:
  servers:
    0: {failure: refused}
checks:
  HIVE_METASTORE_DOWN:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.metastore.not_listening, hive.metastore.other_is_up]
gate:
  prod/hive/node1/metastore: [ok]
  prod/hive/node2/metastore: [refuse, HIVE_LAST_METASTORE]
  prod/hive/node3/hiveserver2: [ok]
  prod/hive/node4/hiveserver2: [ok]
  prod/hive/node1/metastore prod/hive/node2/metastore: [refuse, HIVE_LAST_METASTORE]
  prod/hive/node3/hiveserver2 prod/hive/node4/hiveserver2: [refuse, HIVE_LAST_SERVER, HIVE_ROOM]
