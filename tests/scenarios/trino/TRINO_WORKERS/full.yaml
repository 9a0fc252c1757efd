description: Trino uses nearly all the CPU, which slows every query.
state: healthy_2
checks:
  TRINO_WORKERS:
    severity: ok
    objects: []
    causes: [trino.cpu.full]
