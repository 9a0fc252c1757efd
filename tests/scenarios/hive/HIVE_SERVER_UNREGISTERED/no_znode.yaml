description: A running server has no znode.
source: https://github.com/apache/hive/pull/2920
state: healthy
changes:
  discovery:
    znodes: {1: $remove}
checks:
  HIVE_SERVER_UNREGISTERED:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.server_unregistered]
gate:
  prod/hive/node1/metastore: [ok]
  prod/hive/node2/metastore: [ok]
  prod/hive/node3/hiveserver2: [refuse, HIVE_LAST_SERVER]
  prod/hive/node4/hiveserver2: [ok]
  prod/hive/node1/metastore prod/hive/node2/metastore: [refuse, HIVE_LAST_METASTORE]
  prod/hive/node3/hiveserver2 prod/hive/node4/hiveserver2: [refuse, HIVE_LAST_SERVER]
