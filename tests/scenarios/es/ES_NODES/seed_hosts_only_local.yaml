description: 'The check reports unknown: state unknown: prod/es/node1, prod/es/node2.'
state: healthy
changes:
  master: $remove
  members: $remove
  health: $remove
  coordination: $remove
  expected: {2: $remove}
  servers:
    2: $remove
    0: {master: ''}
    1: {master: ''}
  indices: []
  logs:
  - name: prod/es/node1
    lines: ['[WARN ][o.o.c.c.ClusterFormationFailureHelper] [node1] cluster-manager not discovered or elected yet, an
        election requires a node with id [id-node2], have discovered [{node1}{id-node1}{e1}{10.0.0.1}{10.0.0.1:9300}{dim}]
        which is not a quorum; discovery will continue using [127.0.0.1:9300, [::1]:9300] from hosts providers and [{node1}{id-node1}{e1}{10.0.0.1}{10.0.0.1:9300}{dim}]
        from last-known cluster state']
checks:
  ES_NODES:
    severity: unknown
    objects: [prod/es/node1, prod/es/node2]
    causes: [es.seed_hosts_only_local]
