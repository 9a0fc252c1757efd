description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/bitnami/charts/issues/984
state: healthy
changes:
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['java.lang.IllegalStateException: handshake failed, mismatched cluster name [Cluster [<nil>]] - {a}']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.mismatched_cluster_name]
