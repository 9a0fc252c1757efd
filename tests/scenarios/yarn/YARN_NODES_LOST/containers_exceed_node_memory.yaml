description: Containers exceed the node's memory.
state: healthy_2
changes:
  nodes:
    3: {real_mb: 92160}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.memory_overcommitted]
