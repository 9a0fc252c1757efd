description: One node offers the default memory.
state: healthy_2
changes:
  totals: {total_mb: 204800, used_mb: 53248}
  nodes:
    3: {containers: 1, used_mb: 4096, free_mb: 4096, free_cores: 15, used_cores: 1}
  queues:
    0: {used_percent: 26.0}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.default_memory]
