description: One leader has lost all its followers.
state: healthy
changes:
  cluster_id: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        0:
          isr: [1]
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
        2:
          id: 2
          leader: 3
          replicas: [3, 1, 2]
          isr: [3, 1, 2]
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [t-0]
    causes: [kafka.partitions.isolated_leader]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0]
    causes: [kafka.partitions.isolated_leader]
