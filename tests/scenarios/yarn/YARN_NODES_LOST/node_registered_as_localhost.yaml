description: A node registered as localhost.
state: healthy
changes:
  nodes:
    3: {id: 'localhost:8041'}
checks:
  YARN_NODES_LOST:
    severity: warning
    objects: [node4]
    causes: [yarn.node.localhost]
