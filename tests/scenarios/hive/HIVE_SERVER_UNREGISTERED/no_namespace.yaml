description: ZooKeeper does not have the namespace.
state: healthy
changes:
  discovery: {znodes: $remove, removable: $remove, path: /hs2, exists: false}
checks:
  HIVE_SERVER_UNREGISTERED:
    severity: unknown
    objects: [prod/hive/node3/hiveserver2, prod/hive/node4/hiveserver2]
    causes: [hive.discovery.no_namespace]
