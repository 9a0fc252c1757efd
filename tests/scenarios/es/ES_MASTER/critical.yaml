description: 'The check reports critical: prod/es/node3: cannot find the elected master, node1.'
state: healthy
changes:
  cluster_uuid: same
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
checks:
  ES_MASTER:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.master]
