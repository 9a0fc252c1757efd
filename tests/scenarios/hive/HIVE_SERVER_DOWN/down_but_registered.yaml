description: A server refuses connections and still has a znode.
source: https://community.cloudera.com/t5/Community-Articles/Hiveserver2-Hung-issues-in-Compilation-Phase/ta-p/248566
state: healthy
changes:
  servers:
    3: {failure: refused}
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.server.not_listening]
  HIVE_SERVER_UNREGISTERED:
    severity: ok
    objects: []
    causes: [hive.discovery.down_but_registered]
