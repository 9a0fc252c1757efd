description: 'Unknown: no coordinator answers.'
state: healthy_4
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
checks:
  TRINO_WORKERS:
    severity: unknown
    objects: []
    causes: [trino.unknown.no_coordinator]
