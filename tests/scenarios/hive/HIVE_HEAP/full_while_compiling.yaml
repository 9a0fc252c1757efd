description: The heap is full during a long compilation.
state: healthy
changes:
  servers:
    3:
      metrics: {old_used_bytes: 98, old_max_bytes: 100}
      queries:
      - {id: q7, state: RUNNING, elapsed_s: 300.0, stage: compiling}
checks:
  HIVE_HEAP:
    severity: critical
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.heap.long_compilation]
