description: 'The check reports unknown: unknown: no node reported its master.'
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
  ES_MASTER:
    severity: unknown
    objects: []
    causes: [es.nodes.security_not_initialized]
