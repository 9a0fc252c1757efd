description: A group with lag has no members.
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
        a-0: [0, 500]
checks:
  KAFKA_GROUP_STOPPED:
    severity: critical
    objects: [g]
    causes: [kafka.group_stopped]
