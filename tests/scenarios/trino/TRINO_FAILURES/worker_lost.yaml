description: 'NO_NODES_AVAILABLE: 1 query on the catalog a: No nodes available to run query; the connector jmx may bind
  work to one worker, so no `retry-policy` helps.'
source: https://github.com/trinodb/trino/issues/19137
state: healthy_3
changes:
  expected:
    2: {name: prod/trino/node2, host: node2, address: node2.example.com}
  servers:
    2:
      name: prod/trino/node2
      failure: refused
      error: down
      addresses: [10.0.0.2]
  ended:
    total: 20
    failures:
    - {name: NO_NODES_AVAILABLE, type: INTERNAL_ERROR, count: 1, catalog: a, message: No nodes available to run query}
  catalogs:
  - {name: a, connector: jmx}
checks:
  TRINO_FAILURES:
    severity: warning
    objects: [NO_NODES_AVAILABLE]
    causes: [trino.failures.worker_lost]
