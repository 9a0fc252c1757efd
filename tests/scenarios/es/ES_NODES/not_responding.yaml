description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node2.'
state: healthy
changes:
  servers:
    1: {master: $remove, disks: $remove, error: no answer within 10 s, error_kind: unreachable}
  indices: []
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node2]
    causes: [es.nodes.not_responding]
