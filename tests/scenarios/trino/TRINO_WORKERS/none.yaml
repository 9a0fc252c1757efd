description: 'workers: the coordinator has too few workers to run a query.'
source: https://github.com/prestodb/presto/issues/22046
state: healthy_3
changes:
  nodes: $remove
  unread: {nodes: the coordinator has too few workers to run a query}
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [workers]
    causes: [trino.worker.none, trino.worker.no_discovery]
