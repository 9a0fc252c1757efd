description: The topic was deleted during its reassignment.
source: https://github.com/linkedin/kafka/pull/14
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: o
      partitions: {1: $remove}
  topic_configs:
    t: $remove
    o: {min.insync.replicas: '2'}
  reassignments:
  - partition: gone-0
    adding: [3]
    removing: [1]
  reassignment_samples:
  - at: '2026-12-01T00:00:00Z'
    copied_bytes: {gone-0: 0}
  - at: '2026-12-01T01:00:00Z'
    copied_bytes: {gone-0: 0}
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [gone-0]
    causes: [kafka.reassignment.topic_deleted]
