description: No member reads a topic's new partitions.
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
  taken_at: '2026-11-23T12:15:03Z'
  groups:
  - name: g
    state: Stable
    protocol: consumer
    left: []
    passed_over: [a-1, a-2]
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [0, 0]
    uncommitted:
      g: {a-1: 50, a-2: 0, a-3: 900}
  - at: '2026-11-23T12:05:01Z'
    offsets:
      g:
        a-0: [301, 301]
    uncommitted:
      g: {a-1: 351, a-2: 301, a-3: 900}
  - at: '2026-11-23T12:10:02Z'
    offsets:
      g:
        a-0: [602, 602]
    uncommitted:
      g: {a-1: 652, a-2: 602, a-3: 900}
  - at: '2026-11-23T12:15:03Z'
    offsets:
      g:
        a-0: [903, 903]
    uncommitted:
      g: {a-1: 953, a-2: 903, a-3: 900}
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [g]
    causes: [kafka.group.new_partitions]
