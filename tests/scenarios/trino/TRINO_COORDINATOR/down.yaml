description: 'node0: down.'
source: https://github.com/trinodb/trino/issues/26061
state: healthy_3
changes:
  nodes: $remove
  queries: $remove
  ended: $remove
  catalogs: $remove
  unread: {nodes: no coordinator answers, queries: no coordinator answers, ended: no coordinator answers, catalogs: no
      coordinator answers}
  servers:
    0: {node_id: $remove, version: $remove, environment: $remove, coordinator: $remove, starting: $remove, state: $remove,
      memory: $remove, failure: refused, error: down}
    1: {state: SHUTTING_DOWN, draining_s: 3000.0}
checks:
  TRINO_COORDINATOR:
    severity: critical
    objects: [node0]
    causes: [trino.server.down]
