description: Records were deleted before the group read them.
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
  taken_at: '2026-11-23T12:00:00Z'
  groups:
  - {name: g, state: Empty, protocol: consumer}
  group_samples:
  - at: '2026-11-23T12:00:00Z'
    offsets:
      g:
        a-0: [100, 1000]
    starts: {a-0: 1000}
checks:
  KAFKA_GROUP_OUTSIDE_LOG:
    severity: warning
    objects: [g]
    causes: [kafka.group.records_deleted_unread]
