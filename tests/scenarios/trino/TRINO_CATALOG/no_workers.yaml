description: 'Unknown: catalogs: the coordinator has too few workers to run a query.'
source: https://github.com/trinodb/trino/issues/11999
state: healthy_3
changes:
  nodes: $remove
  catalogs: $remove
  unread: {nodes: the coordinator has too few workers to run a query, catalogs: the coordinator has too few workers to
      run a query}
checks:
  TRINO_CATALOG:
    severity: unknown
    objects: []
    causes: [trino.unknown.no_workers]
