description: One broker is up and stays out of sync.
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
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [1, 2]
        2:
          id: 2
          leader: 1
          replicas: [1, 2]
          isr: [1, 2]
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0, t-1]
    causes: [kafka.lagging.one_broker]
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [t-0, t-1]
    causes: [kafka.min_isr.broker_out_of_sync]
