description: A group with members commits nothing.
source: https://github.com/apache/kafka/pull/2116
state: healthy
changes:
  topics:
    0:
      partitions: {1: $remove}
  groups:
  - {name: g, state: Stable, coordinator: 1, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:40:00Z'
    offsets:
      g:
        t-0: [4000, 8980]
    starts: {t-0: 0}
  - at: '2026-11-24T23:45:00Z'
    offsets:
      g:
        t-0: [4000, 8985]
    starts: {t-0: 0}
  - at: '2026-11-24T23:50:00Z'
    offsets:
      g:
        t-0: [4000, 8990]
    starts: {t-0: 0}
  - at: '2026-11-24T23:55:00Z'
    offsets:
      g:
        t-0: [4000, 8995]
    starts: {t-0: 0}
  - at: '2026-11-25T00:00:00Z'
    offsets:
      g:
        t-0: [4000, 9000]
    starts: {t-0: 0}
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [g]
    causes: [kafka.group.stalled]
