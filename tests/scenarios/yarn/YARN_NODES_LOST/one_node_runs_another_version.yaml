description: One node runs another version.
state: healthy
changes:
  nodes:
    0: {version: 3.3.6}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.other_version, yarn.node.restarted]
