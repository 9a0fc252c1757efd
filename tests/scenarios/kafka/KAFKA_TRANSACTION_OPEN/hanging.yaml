description: No coordinator knows an open transaction.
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
      partitions: {1: $remove}
  group_samples:
  - at: '2026-11-25T00:00:00Z'
    offsets: {}
    transactions:
    - {partition: t-0, producer: 7, start: 100, since: '2026-11-23T00:00:00Z', held: 9000, hanging: true}
checks:
  KAFKA_TRANSACTION_OPEN:
    severity: critical
    objects: [t-0]
    causes: [kafka.transaction.hanging]
