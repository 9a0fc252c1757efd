description: A health report is stale.
state: healthy
changes:
  nodes:
    0: {health_at: '2026-12-26T05:00:39.521772Z'}
checks:
  YARN_NODES_LOST:
    severity: ok
    objects: []
    causes: [yarn.node.stale_health_report, yarn.node.restarted]
