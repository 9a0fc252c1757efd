description: 'The check reports critical: no master is elected: no election has been won.'
state: healthy
changes:
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  expected:
    0: {instance: prod/es/m0, name: m0, host: m0}
    1: {instance: prod/es/m1, name: m1, host: m1}
    2: {instance: prod/es/m2, name: m2, host: m2}
  servers:
    0: {instance: prod/es/m0, name: m0, version: 2.11.0, master: ''}
    1: {instance: prod/es/m1, name: m1, version: 2.11.0, master: ''}
    2: {instance: prod/es/m2, name: m2, version: 2.11.0, master: ''}
  logs:
  - name: prod/es/m0
    lines: ['[WARN ][o.o.c.c.ClusterFormationFailureHelper] cluster-manager not discovered or elected yet, an election
        requires at least 2 nodes with ids from [a, b, c], have discovered [{m2}] which is a quorum; discovery will continue
        using [10.0.0.1:9300] from hosts providers']
  - name: prod/es/m1
    lines: ['[WARN ][o.o.c.c.ClusterFormationFailureHelper] cluster-manager not discovered or elected yet, an election
        requires at least 2 nodes with ids from [a, b, c], have discovered [{m2}] which is a quorum; discovery will continue
        using [10.0.0.1:9300] from hosts providers']
  - name: prod/es/m2
    lines: ['[WARN ][o.o.c.c.ClusterFormationFailureHelper] cluster-manager not discovered or elected yet, an election
        requires at least 2 nodes with ids from [a, b, c], have discovered [{m2}] which is a quorum; discovery will continue
        using [10.0.0.1:9300] from hosts providers']
checks:
  ES_MASTER:
    severity: critical
    objects: [prod/es/m0, prod/es/m1, prod/es/m2]
    causes: [es.master.election_fails]
