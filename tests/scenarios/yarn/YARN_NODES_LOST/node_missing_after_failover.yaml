description: A node is missing after a failover.
source: https://issues.apache.org/jira/browse/YARN-11730
state: healthy
changes:
  nodemanagers:
    3: {settings: $remove, error: connection refused, error_kind: not_running}
  nodes: {3: $remove}
checks:
  YARN_NODES_LOST:
    severity: warning
    objects: [node4]
    causes: [yarn.nodes_lost]
