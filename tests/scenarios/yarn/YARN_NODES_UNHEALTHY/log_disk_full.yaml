description: The log disk is full.
state: healthy
changes:
  nodes:
    0: {state: UNHEALTHY, health: 1/1 log-dirs usable space is below configured utilization percentage}
checks:
  YARN_NODES_UNHEALTHY:
    severity: warning
    objects: [node1]
    causes: [yarn.health.disk_full]
