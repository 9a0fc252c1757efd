description: No query is running, but Trino uses nearly all the CPU of node2.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 99.0}
    3: {cpu_percent: 30.0}
    4: {cpu_percent: 30.0}
  queries: []
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.cpu.busy_without_queries]
