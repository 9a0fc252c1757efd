description: All servers are down.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
  - {name: prod/zk/node1, serving: false, error: connection refused, error_code: ZK_REFUSED}
  - {name: prod/zk/node2, serving: false, error: connection refused, error_code: ZK_REFUSED}
  - {name: prod/zk/node3, serving: false, error: connection refused, error_code: ZK_REFUSED}
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.quorum.start, zk.quorum.lost_permanently]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.down]
