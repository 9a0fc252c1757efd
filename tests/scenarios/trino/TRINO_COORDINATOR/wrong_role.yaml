description: The coordinator runs with `coordinator=false`.
state: healthy_3
changes:
  servers:
    0: {coordinator: false}
checks:
  TRINO_COORDINATOR:
    severity: critical
    objects: [node0]
    causes: [trino.coordinator.wrong_role]
