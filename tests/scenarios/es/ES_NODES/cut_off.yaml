description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
state: healthy
changes:
  cluster_uuid: same
  servers:
    2: {master: '', cluster_uuid: same}
  members: {2: $remove}
  indices: []
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.nodes.cut_off]
