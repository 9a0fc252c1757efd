description: The servers registered an address that other hosts cannot reach.
state: healthy
changes:
  discovery:
    removable: $remove
    path: /hs2
    znodes: ['serverUri=0.0.0.0:10000;version=4']
checks:
  HIVE_SERVER_UNREGISTERED:
    severity: critical
    objects: [prod/hive/node3/hiveserver2, prod/hive/node4/hiveserver2]
    causes: [hive.discovery.local_address, hive.discovery.other_name]
