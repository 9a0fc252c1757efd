description: The health script times out.
state: healthy
changes:
  nodes:
    0: {state: UNHEALTHY, health: Node health script timed out}
checks:
  YARN_NODES_UNHEALTHY:
    severity: warning
    objects: [node1]
    causes: [yarn.health.script_timeout]
