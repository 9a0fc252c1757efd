description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/opensearch-project/OpenSearch/issues/19375
state: healthy
changes:
  servers:
    0: {version: 2.18.0}
    1: {version: 2.18.0}
    2: {version: 3.2.0}
  members: {2: $remove}
  indices: []
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.nodes]
