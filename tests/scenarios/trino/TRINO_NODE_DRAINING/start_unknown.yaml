description: 'node1: it is SHUTTING_DOWN since an unknown time; no query holds memory on it.'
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
  TRINO_NODE_DRAINING:
    severity: unknown
    objects: [node1]
    causes: [trino.drain.start_unknown]
