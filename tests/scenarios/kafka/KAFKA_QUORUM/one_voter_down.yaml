description: One of three combined servers cannot start.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/3710
state: healthy
changes:
  expected: {3: $remove}
  servers:
    3: $remove
    0: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
    3: $remove
    0: {fenced: true}
  quorum:
    observers: $remove
    leader_id: 2
    voters:
      0: {lag_ms: 60000}
  topics:
    0:
      name: orders
      partitions:
        1: $remove
        0:
          leader: 2
          isr: [2, 3]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_QUORUM:
    severity: warning
    objects: [voter 1 (node1)]
    causes: [kafka.quorum.voter_behind]
  KAFKA_VOTER_LAG:
    severity: critical
    objects: [voter 1 (node1)]
    causes: [kafka.voter_lag]
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
