description: Moves between log directories wait for their turn.
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: p
      partitions: {1: $remove}
  topic_configs:
    t: $remove
    p: {min.insync.replicas: '2'}
  reassignment_samples:
  - at: '2026-12-01T00:00:00Z'
    copied_bytes: {p-1 within 3: 0, p-2 within 3: 0}
  - at: '2026-12-01T00:20:00Z'
    copied_bytes: {p-1 within 3: 0, p-2 within 3: 1000000000}
  - at: '2026-12-01T00:40:00Z'
    copied_bytes: {p-1 within 3: 0, p-2 within 3: 2000000000}
  log_dirs:
  - broker: 3
    path: /d2
    moving_in: {p-1: 0, p-2: 2000000000}
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: ok
    objects: []
    causes: []
