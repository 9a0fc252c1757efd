description: Only one broker is still in sync.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/7484
state: healthy
changes:
  expected:
    3: $remove
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
  servers:
    3: $remove
    1: {error: connection refused, error_code: UNREACHABLE, refused: true}
    2: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
  - {id: 1}
  quorum: {voters: $remove, observers: $remove, epoch: $remove, high_watermark: $remove, by_zookeeper: true}
  topics:
    0:
      name: orders
      partitions:
        1: $remove
        0:
          isr: [1]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [orders-0]
    causes: [kafka.under_min_isr]
gate:
  prod/kafka/node1: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_MIN_ISR]
  prod/kafka/node2: [unknown, KAFKA_RECOVERING]
  prod/kafka/node3: [unknown, KAFKA_RECOVERING]
  prod/kafka/node1 prod/kafka/node2: [unknown, KAFKA_LAST_IN_SYNC, KAFKA_MIN_ISR, KAFKA_RECOVERING]
  prod/kafka/node2 prod/kafka/node3: [unknown, KAFKA_RECOVERING]
