description: A reassignment waits for a stopped replica that stays.
source: https://github.com/apache/kafka/pull/21114
state: healthy
changes:
  cluster: shop
  unread: {broker_configs/shop/kafka/node3: connection refused, log_dirs/shop/kafka/node3: connection refused}
  expected:
    0: {name: shop/kafka/node1}
    1: {name: shop/kafka/node2}
    2: {roles: $remove, name: shop/kafka/node3}
    3:
      name: shop/kafka/node4
      roles: [broker, controller]
  servers:
  - {name: shop/kafka/node1}
  - {name: shop/kafka/node2}
  - {name: shop/kafka/node3, error: connection refused, error_code: UNREACHABLE, refused: true}
  - {name: shop/kafka/node4}
  brokers:
    2: {fenced: true}
  quorum:
    observers: $remove
    voters:
      0: {lag_ms: 0}
      2: {id: 4}
    high_watermark: 90000
  topics:
    0:
      name: orders
      partitions:
        0:
          replicas: {3: 4}
          isr: {2: 4}
          offline: [3]
        1:
          leader: 2
          replicas: {0: 2}
          isr: {0: 2}
  topic_configs:
    t: $remove
    orders: {unclean.leader.election.enable: 'false', min.insync.replicas: '2'}
  broker_configs:
    '': {}
    '1': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '4': {min.insync.replicas: '2', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignments:
  - partition: orders-0
    adding: [4]
    removing: [1]
  reassignment_samples:
  - at: '2026-11-24T23:20:00Z'
    copied_bytes: {orders-0: 1073741824}
  - at: '2026-11-24T23:30:00Z'
    copied_bytes: {orders-0: 1073741824}
  - at: '2026-11-24T23:40:00Z'
    copied_bytes: {orders-0: 1073741824}
  - at: '2026-11-24T23:50:00Z'
    copied_bytes: {orders-0: 1073741824}
  - at: '2026-11-25T00:00:00Z'
    copied_bytes: {orders-0: 1073741824}
  log_dirs:
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  - broker: 4
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 105226698752
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [orders-0]
    causes: [kafka.reassignment_stuck]
