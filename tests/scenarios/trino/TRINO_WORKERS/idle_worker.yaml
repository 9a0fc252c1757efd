description: One worker is idle while the others are busy.
state: healthy_2
changes:
  servers:
    1: {cpu_percent: 0.5}
    2: {cpu_percent: 70.0}
    3: {cpu_percent: 70.0}
    4: {cpu_percent: 70.0}
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.cpu.idle_worker]
