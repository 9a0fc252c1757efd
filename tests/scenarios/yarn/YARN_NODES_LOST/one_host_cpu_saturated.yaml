description: One host's CPU is saturated.
state: healthy_2
changes:
  nodes:
    0: {busy_cores: 4.0}
    1: {busy_cores: 4.0}
    2: {busy_cores: 4.0}
    3: {busy_cores: 16.0}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.cpu_busy]
