description: A controller with a new disk has lost its vote.
source: https://github.com/apache/kafka/pull/19589
state: healthy
changes:
  expected:
    0:
      roles: [controller]
    1:
      roles: [controller]
    2:
      roles: [controller]
    4: {name: prod/kafka/node5, host: node5, node_id: 5}
    5: {name: prod/kafka/node6, host: node6, node_id: 6}
  servers:
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
  - {id: 4}
  - {id: 5}
  - {id: 6}
  quorum:
    voters:
    - {id: 1, lag: 0, lag_ms: 0}
    - {id: 2, lag: 0, lag_ms: 200}
    - {id: 3}
    observers:
    - {id: 3, lag: 0, lag_ms: 150}
    - {id: 4, lag: 0, lag_ms: 150}
    - {id: 5, lag: 0, lag_ms: 150}
    - {id: 6, lag: 0, lag_ms: 150}
    epoch: 9
    high_watermark: 90000
  topics:
    0:
      name: orders
      partitions:
        0:
          leader: 4
          replicas: [4, 5, 6]
          isr: [4, 5, 6]
        1:
          leader: 5
          replicas: [5, 6, 4]
          isr: [5, 6, 4]
  topic_configs:
    t: $remove
    orders: {unclean.leader.election.enable: 'false', min.insync.replicas: '2'}
  broker_configs:
    '': {}
    '4': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '5': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '6': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 4
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  - broker: 5
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  - broker: 6
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {orders-0: 1073741824, orders-1: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_QUORUM:
    severity: warning
    objects: [voter 3 (node3)]
    causes: [kafka.quorum.disk_replaced]
gate:
  prod/kafka/node1: [refuse, KAFKA_QUORUM]
  prod/kafka/node2: [refuse, KAFKA_QUORUM]
  prod/kafka/node3: [ok]
  prod/kafka/node4: [ok]
  prod/kafka/node5: [ok]
  prod/kafka/node6: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_QUORUM]
  prod/kafka/node5 prod/kafka/node6: [refuse, KAFKA_MIN_ISR]
