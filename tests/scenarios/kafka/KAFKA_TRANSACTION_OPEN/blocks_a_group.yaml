description: A group waits for a hanging transaction and is not stalled.
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  taken_at: '2026-11-23T12:10:00Z'
  groups:
  - name: g
    state: Stable
    protocol: consumer
    left: []
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [100, 900]
  - at: '2026-11-23T12:05:00Z'
    offsets:
      g:
        a-0: [100, 950]
  - at: '2026-11-23T12:10:00Z'
    offsets:
      g:
        a-0: [100, 990]
    stable: {a-0: 100}
    transactions:
    - {partition: a-0, producer: 7, start: 100, since: '2026-11-23T12:00:00Z', held: 890, hanging: true}
checks:
  KAFKA_TRANSACTION_OPEN:
    severity: critical
    objects: [a-0]
    causes: [kafka.transaction.hanging]
  KAFKA_GROUP_STALLED:
    severity: ok
    objects: []
    causes: []
