description: Containers are packed on one node.
state: healthy_2
changes:
  totals: {used_mb: 61440}
  nodes:
    0: {containers: 0, used_mb: 0, free_mb: 65536, free_cores: 16, used_cores: 0}
    1: {containers: 0, used_mb: 0, free_mb: 65536, free_cores: 16, used_cores: 0}
    2: {containers: 0, used_mb: 0, free_mb: 65536, free_cores: 16, used_cores: 0}
    3: {containers: 15, used_mb: 61440, free_mb: 4096, free_cores: 1, used_cores: 15}
  queues:
    0: {used_percent: 23.4375}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.packed]
