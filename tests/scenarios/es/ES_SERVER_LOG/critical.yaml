description: 'The check reports critical: the log shows why a server is unavailable: node3.'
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
  ES_SERVER_LOG:
    severity: critical
    objects: [node3]
    causes: [es.mismatched_cluster_name]
