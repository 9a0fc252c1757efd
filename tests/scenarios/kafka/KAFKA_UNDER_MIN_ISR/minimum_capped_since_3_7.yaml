description: Since Kafka 3.7 the minimum is capped at the replica count.
state: healthy
changes:
  cluster_id: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    0: {release: '3.7'}
    1: {release: '3.7'}
    2: {release: '3.7'}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [1]
          isr: [1]
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: ok
    objects: []
    causes: []
  KAFKA_RF_LOW:
    severity: warning
    objects: [t]
    causes: [kafka.replication.factor_low]
