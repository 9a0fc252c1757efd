description: The health script fails.
source: https://github.com/apache/hadoop/pull/8474
state: healthy
changes:
  nodes:
    2: {state: UNHEALTHY, health: 'ERROR: no route to the gateway'}
checks:
  YARN_NODES_UNHEALTHY:
    severity: warning
    objects: [node3]
    causes: [yarn.health.script_failed]
