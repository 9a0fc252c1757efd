description: Enough servers run but elect no leader.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/6084
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
  - {name: prod/zk/node1, serving: false, error: 'the server is not serving requests: it has no quorum', error_code: ZK_NOT_SERVING}
  - {name: prod/zk/node2, serving: false, error: 'the server is not serving requests: it has no quorum', error_code: ZK_NOT_SERVING}
  - {name: prod/zk/node3, serving: false, error: 'connection refused: nothing listens there', error_code: ZK_REFUSED}
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.quorum.no_election]
