description: All servers run without a quorum.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
  - {name: prod/zk/node1, serving: false, error: connection refused, error_code: ZK_NOT_SERVING}
  - {name: prod/zk/node2, serving: false, error: connection refused, error_code: ZK_NOT_SERVING}
  - {name: prod/zk/node3, serving: false, error: connection refused, error_code: ZK_NOT_SERVING}
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.not_joining, zk.server.restart_all]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.not_joining, zk.server.restart_all]
