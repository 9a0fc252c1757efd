description: A topic that is marked for deletion is not reported as offline.
source: https://github.com/airbnb/kafkat/issues/4
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  cluster: described
  taken_at: '2026-12-01T00:00:00Z'
  topics:
  - name: new
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2]
      isr: [1, 2]
  deleting: [old]
checks:
  KAFKA_LOG_LEFT:
    severity: warning
    objects: [topic old]
    causes: [kafka.stray_logs.marked_for_deletion]
  KAFKA_OFFLINE_PARTITIONS:
    severity: ok
    objects: []
    causes: []
