description: A server hangs although its metastores are healthy.
state: healthy
changes:
  servers:
    2:
      failure: silent
      queries: []
checks:
  HIVE_SERVER_DOWN:
    severity: critical
    objects: [prod/hive/node3/hiveserver2]
    causes: [hive.server.hangs]
