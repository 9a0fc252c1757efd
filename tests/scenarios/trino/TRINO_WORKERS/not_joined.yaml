description: 'node1: the coordinator does not list it; it is running.'
source: https://github.com/trinodb/trino/issues/14218
state: healthy_4
changes:
  nodes: {1: $remove, 2: $remove}
  queries: []
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node1, node2]
    causes: [trino.worker.not_joined]
