description: One node has no rack.
state: healthy_2
changes:
  nodes:
    3: {rack: /default-rack}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.default_rack]
