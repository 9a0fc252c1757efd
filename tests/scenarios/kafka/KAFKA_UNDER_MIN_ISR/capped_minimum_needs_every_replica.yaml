description: A capped minimum still needs every replica.
state: healthy
changes:
  cluster_id: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    0: {release: '4.3'}
    1: {release: '4.3'}
    2: {release: '4.3'}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [1, 2]
          isr: [1]
  topic_configs:
    t: {min.insync.replicas: '3'}
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [t-0]
    causes: [kafka.lagging.one_broker]
