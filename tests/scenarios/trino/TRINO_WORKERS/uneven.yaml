description: Trino uses nearly all the CPU of node2, and 30 % elsewhere.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 99.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: {1: $remove, 2: $remove, 3: $remove, 4: $remove, 5: $remove, 6: $remove, 7: $remove, 8: $remove}
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.cpu.uneven]
