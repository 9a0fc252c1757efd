description: The state comes from the output of kafka-topics --describe.
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  cluster: described
  taken_at: '2027-01-10T02:43:25.249689Z'
  topics:
  - name: orders
    partitions:
    - id: 0
      replicas: [4]
      isr: [4]
      offline: [4]
    - id: 1
      leader: 2
      replicas: [2, 3, 4]
      isr: [2]
      offline: [4]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [orders-0]
    causes: [kafka.offline_partitions]
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [orders-1]
    causes: [kafka.under_min_isr]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [orders-1]
    causes: [kafka.under_replicated]
  KAFKA_AT_MIN_ISR:
    severity: ok
    objects: []
    causes: []
