description: 'The check reports warning: mixed versions: 2.19.3 on node1, node2; 3.2.0 on node3.'
state: healthy
changes:
  servers:
    0: {version: 2.19.3}
    1: {version: 2.19.3}
    2: {version: 3.2.0}
  indices: []
checks:
  ES_VERSIONS:
    severity: warning
    objects: [node1, node2]
    causes: [es.versions.finish_upgrade]
