description: 'a: tpch: not probed.'
state: healthy_4
changes:
  queries: []
  ended:
    total: 20
    failures:
    - {name: NO_NODES_AVAILABLE, type: INTERNAL_ERROR, count: 15, catalog: a, message: No nodes available to run query}
  catalogs:
  - {name: a, connector: tpch}
checks:
  TRINO_CATALOG:
    severity: unknown
    objects: [a]
    causes: [trino.catalog.source_fails]
