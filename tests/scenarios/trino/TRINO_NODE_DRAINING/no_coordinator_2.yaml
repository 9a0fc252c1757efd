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
  - name: prod/trino/node0
    failure: refused
    error: down
    addresses: [10.0.0.0]
  - name: prod/trino/node1
    failure: refused
    error: down
    addresses: [10.0.0.1]
  - name: prod/trino/node2
    failure: refused
    error: down
    addresses: [10.0.0.2]
checks:
  TRINO_NODE_DRAINING:
    severity: unknown
    objects: []
    causes: [trino.unknown.no_coordinator]
