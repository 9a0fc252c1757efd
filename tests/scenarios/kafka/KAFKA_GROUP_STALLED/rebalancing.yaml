description: A group rebalances endlessly.
source: https://github.com/ClickHouse/ClickHouse/issues/33433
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
      name: events
      partitions: {1: $remove}
  topic_configs:
    t: $remove
    events: {min.insync.replicas: '2'}
  groups:
  - {name: etl, state: PreparingRebalance, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:46:00Z'
    offsets:
      etl:
        events-0: [100, 8986]
  - at: '2026-11-24T23:47:00Z'
    offsets:
      etl:
        events-0: [100, 8987]
  - at: '2026-11-24T23:48:00Z'
    offsets:
      etl:
        events-0: [100, 8988]
  - at: '2026-11-24T23:49:00Z'
    offsets:
      etl:
        events-0: [100, 8989]
  - at: '2026-11-24T23:50:00Z'
    offsets:
      etl:
        events-0: [100, 8990]
  - at: '2026-11-24T23:51:00Z'
    offsets:
      etl:
        events-0: [100, 8991]
  - at: '2026-11-24T23:52:00Z'
    offsets:
      etl:
        events-0: [100, 8992]
  - at: '2026-11-24T23:53:00Z'
    offsets:
      etl:
        events-0: [100, 8993]
  - at: '2026-11-24T23:54:00Z'
    offsets:
      etl:
        events-0: [100, 8994]
  - at: '2026-11-24T23:55:00Z'
    offsets:
      etl:
        events-0: [100, 8995]
  - at: '2026-11-24T23:56:00Z'
    offsets:
      etl:
        events-0: [100, 8996]
  - at: '2026-11-24T23:57:00Z'
    offsets:
      etl:
        events-0: [100, 8997]
  - at: '2026-11-24T23:58:00Z'
    offsets:
      etl:
        events-0: [100, 8998]
  - at: '2026-11-24T23:59:00Z'
    offsets:
      etl:
        events-0: [100, 8999]
  - at: '2026-11-25T00:00:00Z'
    offsets:
      etl:
        events-0: [100, 9000]
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [etl]
    causes: [kafka.group.rebalancing]
