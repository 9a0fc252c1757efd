description: The container-executor failed.
source: https://github.com/apache/hadoop/pull/8474
state: healthy
changes:
  nodes:
    2: {state: UNHEALTHY, health: Linux Container Executor reached unrecoverable exception}
checks:
  YARN_NODES_UNHEALTHY:
    severity: warning
    objects: [node3]
    causes: [yarn.health.container_executor]
