description: One node fails more than the others.
state: healthy
changes:
  nodemanagers:
    0: {failed: 30, killed: 0}
    1: {completed: 70, failed: 30, killed: 0}
    2: {completed: 70, failed: 30, killed: 0}
    3: {completed: 70, failed: 30}
checks:
  YARN_NODE_FAILS_ALL:
    severity: warning
    objects: [node1]
    causes: [yarn.node.fails_containers, log.unmatched_error, yarn.failure.unknown]
