description: One of two voters is down.
source: https://github.com/vespa-engine/vespa/pull/16481
state: healthy_2
changes:
  snapshot_marks: $remove
  expected: {2: $remove}
  servers:
  - {name: prod/zk/node1, serving: false, error: 'the server is not serving requests: it has no quorum', error_code: ZK_NOT_SERVING}
  - {name: prod/zk/node2, serving: false, error: 'connection refused: nothing listens there', error_code: ZK_REFUSED}
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2]
    causes: [zk.quorum.start, zk.quorum.lost_permanently, zk.quorum.two_voters]
  ZK_LEADER:
    severity: critical
    objects: [the leader]
    causes: [zk.leader.none]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node2]
    causes: [zk.server.down]
  ZK_VERSION_SKEW:
    severity: unknown
    objects: []
    causes: [zk.server.none_serving]
  ZK_CONFIG:
    severity: unknown
    objects: []
    causes: [zk.server.none_serving]
  ZK_LATENCY:
    severity: unknown
    objects: []
    causes: [zk.server.none_serving]
  ZK_FILE_DESCRIPTORS:
    severity: unknown
    objects: []
    causes: [zk.server.none_serving]
  ZK_DATA_SIZE:
    severity: unknown
    objects: []
    causes: [zk.server.none_serving]
