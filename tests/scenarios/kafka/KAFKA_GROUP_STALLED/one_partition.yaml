description: One partition is stalled while the others advance.
source: https://conduktor.io/resources/ebooks/the-kafka-debugging-playbook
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
        a-0: [0, 0]
        a-1: [0, 0]
        a-2: [4117, 9000]
  - at: '2026-11-23T12:02:30Z'
    offsets:
      g:
        a-0: [150, 150]
        a-1: [150, 150]
        a-2: [4117, 9150]
  - at: '2026-11-23T12:05:00Z'
    offsets:
      g:
        a-0: [300, 300]
        a-1: [300, 300]
        a-2: [4117, 9300]
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [g]
    causes: [kafka.group.poison_record]
