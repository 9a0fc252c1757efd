description: A lost node does not respond.
state: healthy_2
changes:
  nodemanagers:
    3: {error: late, error_kind: silent}
  nodes:
    3: {state: LOST}
checks:
  YARN_NODES_LOST:
    severity: warning
    objects: [node4]
    causes: [yarn.node.not_responding]
