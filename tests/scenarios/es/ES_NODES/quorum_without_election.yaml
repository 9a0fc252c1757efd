description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/opensearch-project/opensearch-devops/issues/113
state: healthy
changes:
  servers:
    2: {master: ''}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[WARN ][o.o.c.c.ClusterFormationFailureHelper] [node3] cluster-manager not discovered or elected yet, an
        election requires a node with id [b], have discovered [{node3}{a}{10.0.0.212:9300}, {node1}{b}{10.0.24.6:9300}]
        which is a quorum; discovery will continue using [10.0.24.2:9300] from hosts providers']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.quorum_without_election]
