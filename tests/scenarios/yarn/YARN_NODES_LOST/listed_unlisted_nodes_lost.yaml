description: Listed and unlisted nodes are lost.
state: healthy
changes:
  nodemanagers:
    0: {settings: $remove, error: connection refused, error_kind: not_running}
  nodes:
    4: {id: 'spot7:8041', state: LOST}
checks:
  YARN_NODES_LOST:
    severity: critical
    objects: [node1, spot7]
    causes: [yarn.nodes_lost]
