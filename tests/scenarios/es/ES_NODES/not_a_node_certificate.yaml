description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/opensearch-project/security/issues/296
state: healthy
changes:
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[ERROR][c.a.o.s.t.Handler] ElasticsearchException[Illegal parameter in http or transport request found.']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.not_a_node_certificate]
