description: A lost node is not in the inventory.
state: healthy
changes:
  nodes:
    4: {id: 'spot7:8041', state: LOST}
checks:
  YARN_NODES_LOST:
    severity: warning
    objects: [spot7]
    causes: [yarn.node.lost_unlisted]
