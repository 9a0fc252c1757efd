description: 'Unknown: the server does not report it.'
source: https://github.com/prestodb/presto/issues/22046
state: healthy_3
changes:
  nodes: $remove
  unread: {nodes: the coordinator has too few workers to run a query}
  expected: {1: $remove}
  servers: {1: $remove}
checks:
  TRINO_MEMORY:
    severity: unknown
    objects: []
    causes: [trino.unknown.no_workers]
