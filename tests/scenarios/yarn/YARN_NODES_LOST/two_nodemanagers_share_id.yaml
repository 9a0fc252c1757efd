description: Two NodeManagers share an ID.
state: healthy_2
changes:
  nodemanagers:
    3: {node_id: 'node3.lab.test:8041'}
  totals: {total_mb: 196608, used_mb: 49152}
  nodes: {3: $remove}
checks:
  YARN_NODES_LOST:
    severity: warning
    objects: [node3]
    causes: [yarn.node.duplicate_id]
