description: A move between log directories has a full target.
source: https://github.com/apache/kafka/pull/8223
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions: {1: $remove}
  reassignment_samples:
  - at: '2026-11-24T23:00:00Z'
    copied_bytes: {t-0 within 1: 1073741824}
  - at: '2026-11-25T00:00:00Z'
    copied_bytes: {t-0 within 1: 1073741824}
  log_dirs:
  - broker: 1
    path: /a
    total_bytes: 536870912000
    usable_bytes: 322122547200
    replicas: {t-0: 9663676416}
  - broker: 1
    path: /b
    total_bytes: 536870912000
    usable_bytes: 0
    moving_in: {t-0: 1073741824}
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [t-0]
    causes: [kafka.reassignment.target_disk_full]
