description: The broker at an inventory address has another ID.
source: https://github.com/ulysses-you/tanzi-public/issues/9
state: healthy
changes:
  cluster_id: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers:
  - {id: 1001, host: node1, port: 9092}
  - {id: 1002, host: node2, port: 9092}
  - {id: 1003, host: node3, port: 9092}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1:
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
        2:
          id: 2
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2, 3]
checks:
  KAFKA_BROKER_MISSING:
    severity: critical
    objects: [prod/kafka/node1, prod/kafka/node2, prod/kafka/node3]
    causes: [kafka.broker.id_mismatch]
  KAFKA_BROKER_UNKNOWN:
    severity: warning
    objects: [broker 1001, broker 1002, broker 1003]
    causes: [kafka.broker.id_mismatch]
