description: A transaction cannot end, because its state partition rejects writes.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {3: $remove}
  topics:
    0:
      partitions:
      - id: 0
        leader: 2
        replicas: [2, 3]
        isr: [2, 3]
    1:
      name: __transaction_state
      partitions:
      - id: 0
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 1
        leader: 3
        replicas: [3, 1]
        isr: [3]
      - id: 2
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
      - id: 3
        leader: 3
        replicas: [3, 1]
        isr: [3, 1]
  topic_configs:
    __transaction_state: {min.insync.replicas: '2'}
  group_samples:
  - at: '2026-11-25T00:00:00Z'
    offsets: {}
    transactions:
    - {partition: t-0, producer: 7, start: 100, since: '2026-11-24T22:00:00Z', held: 9, name: billing}
checks:
  KAFKA_TRANSACTION_OPEN:
    severity: critical
    objects: [t-0]
    causes: [kafka.group.commits_rejected]
