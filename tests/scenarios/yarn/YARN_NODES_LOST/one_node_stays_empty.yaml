description: One node stays empty.
state: healthy_2
changes:
  totals: {used_mb: 184320}
  nodes:
    0: {containers: 15, used_mb: 61440, free_mb: 4096, free_cores: 1, used_cores: 15}
    1: {containers: 15, used_mb: 61440, free_mb: 4096, free_cores: 1, used_cores: 15}
    2: {containers: 15, used_mb: 61440, free_mb: 4096, free_cores: 1, used_cores: 15}
    3: {containers: 0, used_mb: 0, free_mb: 65536, free_cores: 16, used_cores: 0}
  queues:
    0: {used_percent: 70.3125}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.unused]
