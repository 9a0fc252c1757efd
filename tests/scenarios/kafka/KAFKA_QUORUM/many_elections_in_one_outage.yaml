description: One outage with many elections is not flapping.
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
  - {at: '2026-11-24T23:40:00Z', leader_id: 1, epoch: 10}
  - {at: '2026-11-24T23:45:00Z', leader_id: 1, epoch: 10}
  - {at: '2026-11-24T23:50:00Z', leader_id: 1, epoch: 80}
  - {at: '2026-11-24T23:55:00Z', leader_id: 1, epoch: 80}
  - {at: '2026-11-25T00:00:00Z', leader_id: 1, epoch: 80}
checks:
  KAFKA_QUORUM:
    severity: ok
    objects: []
    causes: []
