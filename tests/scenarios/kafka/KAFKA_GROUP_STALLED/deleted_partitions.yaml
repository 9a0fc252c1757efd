description: Offsets of partitions that no longer exist are ignored.
source: https://github.com/seglo/kafka-lag-exporter/issues/478
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: events
      partitions:
        1:
          leader: $remove
          replicas: [2, 3]
          isr: [2]
  topic_configs:
    t: $remove
    events: {min.insync.replicas: '2'}
  groups:
  - {name: etl, state: Stable, protocol: consumer}
  group_samples:
  - at: '2026-11-25T00:00:00Z'
    offsets:
      etl:
        events-0: [10, 10]
        events-72: [100, null]
        deleted-0: [1, null]
checks:
  KAFKA_GROUP_STALLED:
    severity: ok
    objects: []
    causes: []
