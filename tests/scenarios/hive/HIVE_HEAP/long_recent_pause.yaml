description: A recent full collection paused HiveServer2 for 40 seconds.
state: healthy
changes:
  servers:
    3:
      metrics: {last_full_s: 40.0, since_full_s: 60.0}
checks:
  HIVE_HEAP:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.heap]
