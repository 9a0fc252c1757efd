description: A fenced broker with another ID is registered at an inventory address.
source: https://github.com/ulysses-you/tanzi-public/issues/9
state: healthy
changes:
  cluster_id: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers:
  - {id: 1001, fenced: true, host: node1, port: 9092}
  - {id: 1002, fenced: true, host: node2, port: 9092}
  - {id: 1003, fenced: true, host: node3, port: 9092}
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
    causes: [kafka.broker_missing]
  KAFKA_BROKER_FENCED:
    severity: warning
    objects: [broker 1001, broker 1002, broker 1003]
    causes: [kafka.broker.stale_registration]
