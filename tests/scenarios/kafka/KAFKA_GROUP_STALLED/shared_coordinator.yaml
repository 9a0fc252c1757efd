description: Only the groups of one coordinator are stalled.
state: healthy
changes:
  topics:
    0:
      partitions: {1: $remove}
  groups:
  - {name: a, state: Stable, coordinator: 2, protocol: consumer}
  - {name: b, state: Stable, coordinator: 2, protocol: consumer}
  - {name: c, state: Stable, coordinator: 2, protocol: consumer}
  - {name: d, state: Stable, coordinator: 1, protocol: consumer}
  group_samples:
  - at: '2026-11-24T23:40:00Z'
    offsets:
      a:
        t-0: [4000, 8980]
      b:
        t-0: [4000, 8980]
      c:
        t-0: [4000, 8980]
      d:
        t-0: [8980, 8980]
    starts: {t-0: 0}
  - at: '2026-11-24T23:45:00Z'
    offsets:
      a:
        t-0: [4000, 8985]
      b:
        t-0: [4000, 8985]
      c:
        t-0: [4000, 8985]
      d:
        t-0: [8985, 8985]
    starts: {t-0: 0}
  - at: '2026-11-24T23:50:00Z'
    offsets:
      a:
        t-0: [4000, 8990]
      b:
        t-0: [4000, 8990]
      c:
        t-0: [4000, 8990]
      d:
        t-0: [8990, 8990]
    starts: {t-0: 0}
  - at: '2026-11-24T23:55:00Z'
    offsets:
      a:
        t-0: [4000, 8995]
      b:
        t-0: [4000, 8995]
      c:
        t-0: [4000, 8995]
      d:
        t-0: [8995, 8995]
    starts: {t-0: 0}
  - at: '2026-11-25T00:00:00Z'
    offsets:
      a:
        t-0: [4000, 9000]
      b:
        t-0: [4000, 9000]
      c:
        t-0: [4000, 9000]
      d:
        t-0: [9000, 9000]
    starts: {t-0: 0}
checks:
  KAFKA_GROUP_STALLED:
    severity: critical
    objects: [a, b, c]
    causes: [kafka.group.shared_coordinator]
