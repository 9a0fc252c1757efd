description: A group no longer consumes one of its topics.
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
    left: [a]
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
checks:
  KAFKA_GROUP_STOPPED:
    severity: ok
    objects: []
    causes: [kafka.group.topics_abandoned]
