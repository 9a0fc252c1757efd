description: The controller changes repeatedly.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  terms:
  - {at: '2026-11-24T23:20:00Z', leader_id: 0, epoch: 82}
  - {at: '2026-11-24T23:25:00Z', leader_id: 1, epoch: 83}
  - {at: '2026-11-24T23:30:00Z', leader_id: 0, epoch: 84}
  - {at: '2026-11-24T23:35:00Z', leader_id: 1, epoch: 85}
  - {at: '2026-11-24T23:40:00Z', leader_id: 0, epoch: 86}
  - {at: '2026-11-24T23:45:00Z', leader_id: 1, epoch: 87}
  - {at: '2026-11-24T23:50:00Z', leader_id: 0, epoch: 88}
  - {at: '2026-11-24T23:55:00Z', leader_id: 1, epoch: 89}
  - {at: '2026-11-25T00:00:00Z', leader_id: 0, epoch: 90}
checks:
  KAFKA_QUORUM:
    severity: warning
    objects: [controller]
    causes: [kafka.quorum.flapping]
