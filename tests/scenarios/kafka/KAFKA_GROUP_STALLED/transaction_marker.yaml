description: A lag of one transaction marker is not a stall.
source: https://github.com/kafbat/kafka-ui/issues/1039
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions: {1: $remove}
  groups:
  - {name: g, state: Stable, coordinator: 1, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:40:00Z'
    offsets:
      g:
        t-0: [500, 501]
  - at: '2026-11-24T23:50:00Z'
    offsets:
      g:
        t-0: [500, 501]
  - at: '2026-11-25T00:00:00Z'
    offsets:
      g:
        t-0: [500, 501]
checks:
  KAFKA_GROUP_STALLED:
    severity: ok
    objects: []
    causes: []
