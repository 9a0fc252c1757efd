description: The coordinator uses 98 % of its CPU, and also runs tasks.
state: healthy_2
changes:
  servers:
    0:
      memory:
        reserved_bytes: 5368709120
        by_query: {20260301_110000_00001_abcde: 5368709120}
      cpu_percent: 98.0
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: {1: $remove, 2: $remove, 3: $remove, 4: $remove, 5: $remove, 6: $remove, 7: $remove, 8: $remove}
checks:
  TRINO_COORDINATOR:
    severity: ok
    objects: []
    causes: [trino.cpu.coordinator_runs_tasks]
