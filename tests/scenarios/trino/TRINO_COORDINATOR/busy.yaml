description: The coordinator uses nearly all its CPU.
state: healthy_2
changes:
  servers:
    0: {cpu_percent: 97.0}
checks:
  TRINO_COORDINATOR:
    severity: ok
    objects: []
    causes: [trino.cpu.coordinator_busy]
