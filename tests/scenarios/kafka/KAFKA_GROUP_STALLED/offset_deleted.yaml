description: A group is stalled at an offset that was deleted.
source: https://github.com/quixio/quix-streams/issues/1114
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
  taken_at: '2026-11-23T12:05:00Z'
  groups:
  - name: g
    state: Stable
    protocol: consumer
    left: []
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [50456, 90000]
  - at: '2026-11-23T12:02:30Z'
    offsets:
      g:
        a-0: [50456, 90150]
  - at: '2026-11-23T12:05:00Z'
    offsets:
      g:
        a-0: [50456, 90300]
    starts: {a-0: 75033}
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [g]
    causes: [kafka.group.offset_deleted]
  KAFKA_GROUP_OUTSIDE_LOG:
    severity: warning
    objects: [g]
    causes: [kafka.group.records_deleted_unread]
