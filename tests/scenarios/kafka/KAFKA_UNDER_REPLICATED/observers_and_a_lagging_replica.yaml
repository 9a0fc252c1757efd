description: A regular replica lags in a topic with observers.
source: https://docs.confluent.io/platform/current/multi-dc-deployments/multi-region.html
state: healthy
changes:
  expected: $remove
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  cluster: described
  taken_at: '2026-12-01T00:00:00Z'
  topics:
  - name: async
    partitions:
    - id: 0
      leader: 2
      replicas: [2, 1, 3, 4]
      isr: [2]
      observers: [3, 4]
  topic_configs:
    t: $remove
    async: {min.insync.replicas: '1'}
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [async-0]
    causes: [kafka.under_replicated]
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [async-0]
    causes: [kafka.min_isr.broker_out_of_sync]
