description: Before Kafka 4.0, a broker that recovers its logs is not listed.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/5263
state: healthy
changes:
  expected:
    3: $remove
    2: {roles: $remove}
  servers:
    3: $remove
    2: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
  - {id: 1}
  - {id: 2}
  quorum:
    voters: {2: $remove}
    observers:
      0: {id: 3, lag_ms: 200}
  topics:
    0:
      name: orders
      partitions:
        0:
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 1]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_BROKER_MISSING:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.broker_missing]
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.server.starting]
gate:
  prod/kafka/node1: [refuse, KAFKA_MIN_ISR, KAFKA_NO_SPARE_VOTER]
  prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_NO_SPARE_VOTER]
  prod/kafka/node3: [wait, KAFKA_RECOVERING]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_NO_SPARE_VOTER]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR, KAFKA_NO_SPARE_VOTER, KAFKA_RECOVERING]
