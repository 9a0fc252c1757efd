description: The memory of node2 is full, counting what can be spilled.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2:
      memory:
        revocable_bytes: 9663676416
        by_query: {20260301_110000_00001_abcde: 1073741824}
      cpu_percent: 30.0
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: {1: $remove, 2: $remove, 3: $remove, 4: $remove, 5: $remove, 6: $remove, 7: $remove, 8: $remove}
checks:
  TRINO_MEMORY:
    severity: ok
    objects: []
    causes: [trino.memory.spilling]
