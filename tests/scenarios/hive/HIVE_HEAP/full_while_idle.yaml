description: The heap of an idle server is full, which suggests a leak.
state: healthy
changes:
  servers:
    3:
      metrics: {old_used_bytes: 90, old_max_bytes: 100}
checks:
  HIVE_HEAP:
    severity: warning
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.heap.leak]
