description: A connector that commits rarely lags but is not stalled.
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
  taken_at: '2026-11-23T12:06:20Z'
  groups:
  - name: g
    state: Stable
    protocol: consumer
    left: []
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [0, 10000]
  - at: '2026-11-23T12:00:20Z'
    offsets:
      g:
        a-0: [0, 30000]
  - at: '2026-11-23T12:00:40Z'
    offsets:
      g:
        a-0: [0, 50000]
  - at: '2026-11-23T12:01:00Z'
    offsets:
      g:
        a-0: [0, 70000]
  - at: '2026-11-23T12:01:20Z'
    offsets:
      g:
        a-0: [0, 90000]
  - at: '2026-11-23T12:01:40Z'
    offsets:
      g:
        a-0: [0, 110000]
  - at: '2026-11-23T12:02:00Z'
    offsets:
      g:
        a-0: [0, 130000]
  - at: '2026-11-23T12:02:20Z'
    offsets:
      g:
        a-0: [0, 150000]
  - at: '2026-11-23T12:02:40Z'
    offsets:
      g:
        a-0: [0, 170000]
  - at: '2026-11-23T12:03:00Z'
    offsets:
      g:
        a-0: [1000, 190000]
  - at: '2026-11-23T12:03:20Z'
    offsets:
      g:
        a-0: [1000, 210000]
  - at: '2026-11-23T12:03:40Z'
    offsets:
      g:
        a-0: [1000, 230000]
  - at: '2026-11-23T12:04:00Z'
    offsets:
      g:
        a-0: [1000, 250000]
  - at: '2026-11-23T12:04:20Z'
    offsets:
      g:
        a-0: [1000, 270000]
  - at: '2026-11-23T12:04:40Z'
    offsets:
      g:
        a-0: [1000, 290000]
  - at: '2026-11-23T12:05:00Z'
    offsets:
      g:
        a-0: [1000, 310000]
  - at: '2026-11-23T12:05:20Z'
    offsets:
      g:
        a-0: [1000, 330000]
  - at: '2026-11-23T12:05:40Z'
    offsets:
      g:
        a-0: [1000, 350000]
  - at: '2026-11-23T12:06:00Z'
    offsets:
      g:
        a-0: [2000, 370000]
  - at: '2026-11-23T12:06:20Z'
    offsets:
      g:
        a-0: [2000, 390000]
checks:
  KAFKA_GROUP_LAGGING:
    severity: warning
    objects: [g]
    causes: [kafka.group_lagging]
  KAFKA_GROUP_STALLED:
    severity: ok
    objects: []
    causes: []
