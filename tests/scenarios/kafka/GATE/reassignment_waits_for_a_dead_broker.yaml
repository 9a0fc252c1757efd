description: A reassignment waits for a dead broker.
source: https://github.com/deviceinsight/kafkactl/issues/256
state: healthy
changes:
  cluster: shop
  expected:
    3: $remove
    0: {name: shop/kafka/node1}
    1: {name: shop/kafka/node2}
    2: {name: shop/kafka/node3}
  servers:
  - {name: shop/kafka/node1}
  - {name: shop/kafka/node2}
  - {name: shop/kafka/node3, error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
    3: $remove
    2: {fenced: true}
  quorum:
    observers: $remove
    voters:
      2: {lag_ms: 600000}
  topics:
    0:
      name: topic-3
      partitions:
        0:
          replicas: [1, 2]
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 3]
          isr: [2]
          offline: [3]
        2:
          id: 2
          leader: 1
          replicas: [3, 1]
          isr: [1]
          offline: [3]
  topic_configs:
    t: $remove
    topic-3: {unclean.leader.election.enable: 'false', min.insync.replicas: '1'}
  broker_configs:
    '': {}
    '1': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignments:
  - partition: topic-3-2
    removing: [1]
  reassignment_samples: []
  log_dirs:
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {topic-3-0: 1073741824, topic-3-2: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {topic-3-0: 1073741824, topic-3-1: 1073741824}
  groups: []
  group_samples: []
gate:
  shop/kafka/node1: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_REASSIGNMENT]
  shop/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_REASSIGNMENT]
  shop/kafka/node3: [ok]
  shop/kafka/node1 shop/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_REASSIGNMENT]
  shop/kafka/node2 shop/kafka/node3: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_QUORUM, KAFKA_REASSIGNMENT]
