description: A node offers no cores.
state: healthy_2
changes:
  totals: {used_mb: 49152}
  nodes:
    3: {containers: 0, used_mb: 0, free_mb: 65536, free_cores: 0, used_cores: 0}
  queues:
    0: {used_percent: 18.75}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.no_resources]
