description: Two brokers hold two replicas, and both must be in sync.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  topics:
    0:
      partitions:
        0:
          replicas: [1, 2]
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 1]
          isr: [2, 1]
checks:
  KAFKA_RF_LOW:
    severity: warning
    objects: [t]
    causes: [kafka.replication.factor_low]
