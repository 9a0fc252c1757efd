description: The state does not have min.insync.replicas.
source: https://github.com/edenhill/kcat/issues/184
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  cluster: described
  topics:
    0:
      name: test-str-01
      partitions:
        0:
          leader: 3
          replicas: [3]
          isr: [3]
        1:
          leader: 5
          replicas: [5]
          isr: [5]
  topic_configs: {}
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: unknown
    objects: [test-str-01]
    causes: [kafka.min_isr.unknown]
  KAFKA_AT_MIN_ISR:
    severity: unknown
    objects: [test-str-01]
    causes: [kafka.min_isr.unknown]
