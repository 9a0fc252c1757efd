description: One broker cannot have two replicas in sync.
state: healthy
changes:
  cluster_id: $remove
  expected: {1: $remove, 2: $remove, 3: $remove}
  servers:
  - {name: prod/kafka/node1, release: '3.6'}
  brokers:
  - {id: 1}
  quorum:
    observers: $remove
    voters: {1: $remove, 2: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [1]
          isr: [1]
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [t-0]
    causes: [kafka.min_isr.above_broker_count]
  KAFKA_RF_LOW:
    severity: warning
    objects: [t]
    causes: [kafka.replication.single_broker]
