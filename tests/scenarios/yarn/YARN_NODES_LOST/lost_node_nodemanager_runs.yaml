description: A lost node's NodeManager runs.
state: healthy
changes:
  nodes: {3: $remove}
checks:
  YARN_NODES_LOST:
    severity: warning
    objects: [node4]
    causes: [yarn.node.not_registering]
