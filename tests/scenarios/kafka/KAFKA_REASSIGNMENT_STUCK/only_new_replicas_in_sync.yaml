description: Only the new replicas have the data, so cancelling would lose it.
source: https://github.com/linkedin/kafka/pull/422
state: healthy
changes:
  cluster: cancel
  unread: {broker_configs/cancel/kafka/node1: connection refused, broker_configs/cancel/kafka/node2: connection refused,
    broker_configs/cancel/kafka/node4: connection refused, log_dirs/cancel/kafka/node1: connection refused, log_dirs/cancel/kafka/node2: connection
      refused, log_dirs/cancel/kafka/node4: connection refused}
  expected:
    0: {roles: $remove, name: cancel/kafka/node1}
    1: {roles: $remove, name: cancel/kafka/node2}
    2: {name: cancel/kafka/node3}
    3: {name: cancel/kafka/node4}
    4:
      name: cancel/kafka/node5
      host: node5
      node_id: 5
      roles: [broker, controller]
    5:
      name: cancel/kafka/node6
      host: node6
      node_id: 6
      roles: [controller]
  servers:
  - {name: cancel/kafka/node1, error: connection refused, error_code: UNREACHABLE, refused: true}
  - {name: cancel/kafka/node2, error: connection refused, error_code: UNREACHABLE, refused: true}
  - {name: cancel/kafka/node3}
  - {name: cancel/kafka/node4, error: connection refused, error_code: UNREACHABLE, refused: true}
  - {name: cancel/kafka/node5}
  - {name: cancel/kafka/node6}
  brokers:
    0: {fenced: true}
    1: {fenced: true}
    3: {fenced: true}
    4: {id: 5}
  quorum:
    observers: $remove
    leader_id: 3
    voters:
      0: {id: 3, lag_ms: 0}
      1: {id: 5}
      2: {id: 6}
    high_watermark: 90000
  topics:
    0:
      name: orders
      partitions:
        0:
          leader: 3
          replicas: [3, 4, 1, 2]
          isr: [3]
          offline: [4, 1, 2]
        1:
          leader: 5
          replicas: [5, 3]
          isr: [5, 3]
  topic_configs:
    t: $remove
    orders: {unclean.leader.election.enable: 'false', min.insync.replicas: '1'}
  broker_configs:
    '': {}
    '3': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '5': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignments:
  - partition: orders-0
    adding: [3, 4]
    removing: [1, 2]
  reassignment_samples: []
  log_dirs:
  - broker: 3
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  - broker: 5
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 106300440576
    replicas: {orders-1: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [orders-0]
    causes: [kafka.reassignment.unsafe_to_cancel]
