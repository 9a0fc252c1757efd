description: All groups are stalled, so their coordinator is not singled out.
state: healthy
changes:
  topics:
    0:
      partitions: {1: $remove}
  groups:
  - {name: a, state: Stable, coordinator: 2, protocol: consumer}
  - {name: b, state: Stable, coordinator: 2, protocol: consumer}
  - {name: c, state: Stable, coordinator: 2, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:40:00Z'
    offsets:
      a:
        t-0: [4000, 8980]
      b:
        t-0: [4000, 8980]
      c:
        t-0: [4000, 8980]
    starts: {t-0: 0}
  - at: '2026-11-24T23:45:00Z'
    offsets:
      a:
        t-0: [4000, 8985]
      b:
        t-0: [4000, 8985]
      c:
        t-0: [4000, 8985]
    starts: {t-0: 0}
  - at: '2026-11-24T23:50:00Z'
    offsets:
      a:
        t-0: [4000, 8990]
      b:
        t-0: [4000, 8990]
      c:
        t-0: [4000, 8990]
    starts: {t-0: 0}
  - at: '2026-11-24T23:55:00Z'
    offsets:
      a:
        t-0: [4000, 8995]
      b:
        t-0: [4000, 8995]
      c:
        t-0: [4000, 8995]
    starts: {t-0: 0}
  - at: '2026-11-25T00:00:00Z'
    offsets:
      a:
        t-0: [4000, 9000]
      b:
        t-0: [4000, 9000]
      c:
        t-0: [4000, 9000]
    starts: {t-0: 0}
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [a, b, c]
    causes: [kafka.group.stalled]
