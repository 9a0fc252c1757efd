description: 'NO_NODES_AVAILABLE: 1 query: No nodes available to run query.'
source: https://github.com/trinodb/trino/issues/2621
state: healthy_4
changes:
  servers:
    1: {state: SHUTTING_DOWN}
  nodes:
    1: {state: shutting_down}
  queries: []
  ended:
    total: 12
    failures:
    - {name: NO_NODES_AVAILABLE, type: INTERNAL_ERROR, count: 1, message: No nodes available to run query}
checks:
  TRINO_FAILURES:
    severity: warning
    objects: [NO_NODES_AVAILABLE]
    causes: [trino.failures.worker_draining]
