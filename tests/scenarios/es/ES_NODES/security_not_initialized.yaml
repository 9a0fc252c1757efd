description: 'The check reports critical: 1 of 1 node down or not in the cluster: prod/es/node1.'
state: healthy
changes:
  master: $remove
  members: $remove
  expected: {1: $remove, 2: $remove}
  servers:
    1: $remove
    2: $remove
    0: {master: $remove, error: the security plugin is not initialized, error_kind: unreachable}
  indices: []
  coordination:
    voting: [node1]
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node1]
    causes: [es.nodes.security_not_initialized]
