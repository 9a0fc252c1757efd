description: A server hangs because its metastore does.
source: https://community.cloudera.com/t5/Community-Articles/Hiveserver2-Hung-issues-in-Compilation-Phase/ta-p/248566
state: healthy
changes:
  servers:
    0: {failure: silent}
    3: {sessions: $remove, queries: $remove, history: $remove, failure: silent}
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.server.metastore_down]
