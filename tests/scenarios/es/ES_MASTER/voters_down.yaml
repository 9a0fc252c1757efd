description: 'The check reports critical: no master is elected; master-eligible nodes that are down: m1, m2.'
source: https://github.com/elastic/helm-charts/issues/1654
state: healthy
changes:
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  expected:
    0: {instance: prod/es/m0, name: m0, host: m0}
    1: {instance: prod/es/m1, name: m1, host: m1}
    2: {instance: prod/es/m2, name: m2, host: m2}
  servers:
  - instance: prod/es/m0
    name: m0
    master: ''
    disks:
    - {path: /data, total_bytes: 1000, available_bytes: 900}
  - {instance: prod/es/m1, name: m1, error: connection refused, error_kind: unreachable, refused: true}
  - {instance: prod/es/m2, name: m2, error: connection refused, error_kind: unreachable, refused: true}
  indices: []
  coordination:
    voting: [m0, m1, m2]
checks:
  ES_MASTER:
    severity: critical
    objects: [prod/es/m0]
    causes: [es.master.voters_down]
