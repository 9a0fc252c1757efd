description: A failed login of bdops is unknown, not down.
state: healthy
changes:
  servers:
    3: {failure: ours, error: wrong password}
checks:
  HIVE_SERVER_DOWN:
    severity: unknown
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.server.login_failed]
gate:
  prod/hive/node1/metastore: [ok]
  prod/hive/node2/metastore: [ok]
  prod/hive/node3/hiveserver2: [unknown, HIVE_LAST_SERVER, HIVE_UNKNOWN]
  prod/hive/node4/hiveserver2: [unknown, HIVE_UNKNOWN]
  prod/hive/node1/metastore prod/hive/node2/metastore: [refuse, HIVE_LAST_METASTORE]
  prod/hive/node3/hiveserver2 prod/hive/node4/hiveserver2: [unknown, HIVE_LAST_SERVER, HIVE_UNKNOWN]
