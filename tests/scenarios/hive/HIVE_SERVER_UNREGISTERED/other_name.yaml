description: A server may be registered under another name.
state: healthy
changes:
  servers:
    3:
      names: ['alias:10000']
checks:
  HIVE_SERVER_UNREGISTERED:
    severity: unknown
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.discovery.other_name]
