description: 'The check reports unknown: state unknown: prod/es/m0, prod/es/m1, prod/es/m2.'
source: https://github.com/elastic/elasticsearch/issues/50733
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
    lines: ['[WARN ] master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and
        this node must discover master-eligible nodes [m0, m1, m2] to bootstrap a cluster: have discovered [{m1}]']
  - name: prod/es/m1
    lines: ['[WARN ] master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and
        this node must discover master-eligible nodes [m0, m1, m2] to bootstrap a cluster: have discovered [{m1}]']
  - name: prod/es/m2
    lines: ['[WARN ] master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and
        this node must discover master-eligible nodes [m0, m1, m2] to bootstrap a cluster: have discovered [{m1}]']
checks:
  ES_NODES:
    severity: unknown
    objects: [prod/es/m0, prod/es/m1, prod/es/m2]
    causes: [es.waits_for_initial_masters]
