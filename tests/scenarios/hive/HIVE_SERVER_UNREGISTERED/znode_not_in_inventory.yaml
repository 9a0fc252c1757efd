description: ZooKeeper lists a server with the same short name in another domain.
state: healthy
changes:
  servers:
    3:
      names: ['node4:10000']
  discovery:
    path: /hs2
    znodes: ['serverUri=node3:10000;version=4', 'serverUri=node4:10000;version=4', 'serverUri=node4.dc2.example:10000;version=4']
checks:
  HIVE_SERVER_UNREGISTERED:
    severity: ok
    objects: []
    causes: [hive.discovery.not_in_inventory]
gate:
  prod/hive/node1/metastore: [ok]
  prod/hive/node2/metastore: [ok]
  prod/hive/node3/hiveserver2: [ok]
  prod/hive/node4/hiveserver2: [ok]
  prod/hive/node1/metastore prod/hive/node2/metastore: [refuse, HIVE_LAST_METASTORE]
  prod/hive/node3/hiveserver2 prod/hive/node4/hiveserver2: [refuse, HIVE_LAST_SERVER, HIVE_ROOM]
