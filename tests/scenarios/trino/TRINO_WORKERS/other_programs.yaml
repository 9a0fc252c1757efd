description: Other programs use the CPU of node3, which slows every query.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 30.0}
    2: {cpu_percent: 30.0}
    3: {cpu_percent: 30.0, host_cpu_percent: 100.0}
    4: {cpu_percent: 30.0}
  queries: []
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.cpu.other_programs]
