description: A stopped broker without node_id is not mistaken for a removed one.
state: healthy
changes:
  cluster_id: $remove
  expected:
    3: $remove
    0: {node_id: $remove}
    1: {node_id: $remove}
    2: {node_id: $remove}
  servers: {3: $remove}
  brokers:
  - {id: 1, host: node1, port: 9092}
  - {id: 2, host: node2, port: 9092}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          isr: [1, 2]
checks:
  KAFKA_BROKER_MISSING:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.broker_missing]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0]
    causes: [kafka.under_replicated]
