description: A Flink job is between two checkpoints.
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
  taken_at: '2026-11-23T12:01:10Z'
  groups:
  - {name: g, state: Empty, protocol: ''}
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [0, 10000]
  - at: '2026-11-23T12:00:10Z'
    offsets:
      g:
        a-0: [0, 20000]
  - at: '2026-11-23T12:00:20Z'
    offsets:
      g:
        a-0: [0, 30000]
  - at: '2026-11-23T12:00:30Z'
    offsets:
      g:
        a-0: [0, 40000]
  - at: '2026-11-23T12:00:40Z'
    offsets:
      g:
        a-0: [0, 50000]
  - at: '2026-11-23T12:00:50Z'
    offsets:
      g:
        a-0: [0, 60000]
  - at: '2026-11-23T12:01:00Z'
    offsets:
      g:
        a-0: [0, 70000]
  - at: '2026-11-23T12:01:10Z'
    offsets:
      g:
        a-0: [0, 80000]
checks:
  KAFKA_GROUP_SILENT:
    severity: ok
    objects: []
    causes: []
  KAFKA_GROUP_STOPPED:
    severity: ok
    objects: []
    causes: []
