description: 'The check reports warning: mixed versions: 2.18.0 on node1, node2; 3.2.0 on node3.'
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
  ES_VERSIONS:
    severity: warning
    objects: [node1, node2]
    causes: [es.versions.not_joined, es.versions.major_upgrade]
