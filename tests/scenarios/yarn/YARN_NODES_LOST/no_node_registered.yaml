description: No node has registered.
source: https://github.com/big-data-europe/docker-hadoop/issues/18
state: healthy
changes:
  nodes: []
checks:
  YARN_NODES_LOST:
    severity: critical
    objects: [node1, node2, node3, node4]
    causes: [yarn.node.not_registering]
