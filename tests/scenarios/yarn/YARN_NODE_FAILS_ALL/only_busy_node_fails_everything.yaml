description: The only busy node fails everything.
state: healthy
changes:
  nodemanagers:
    0: {failed: 30, killed: 0}
    1: {killed: 0}
    2: {failed: 0, killed: 0}
checks:
  YARN_NODE_FAILS_ALL:
    severity: warning
    objects: [node1]
    causes: [yarn.node.all_fail, log.unmatched_error, yarn.failure.unknown]
