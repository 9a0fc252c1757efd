description: The server has spent half of its uptime in GC.
state: healthy
changes:
  servers:
    3:
      metrics: {uptime_s: 600.0, gc_s: 300.0}
checks:
  HIVE_HEAP:
    severity: warning
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.heap]
