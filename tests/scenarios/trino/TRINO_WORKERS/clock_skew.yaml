description: 'node1: its clock is 12 h behind the coordinator''s.'
source: https://github.com/trinodb/trino/issues/3518
state: healthy_3
changes:
  servers:
    0: {clock_offset_s: 0.0}
    1: {clock_offset_s: -43200.0}
  nodes: {1: $remove}
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node1]
    causes: [trino.worker.clock_skew]
