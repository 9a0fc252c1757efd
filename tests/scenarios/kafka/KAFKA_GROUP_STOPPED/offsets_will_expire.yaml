description: A stopped group's offsets will expire.
source: https://github.com/dpkp/kafka-python/issues/1554
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions: {1: $remove}
  broker_configs:
    '1': {offsets.retention.minutes: '10080'}
  groups:
  - {name: g, state: Empty, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:50:00Z'
    offsets:
      g:
        t-0: [4393, 7517]
  - at: '2026-11-24T23:55:00Z'
    offsets:
      g:
        t-0: [4393, 7617]
  - at: '2026-11-25T00:00:00Z'
    offsets:
      g:
        t-0: [4393, 7717]
checks:
  KAFKA_GROUP_STOPPED:
    severity: critical
    objects: [g]
    causes: [kafka.group.stopped]
