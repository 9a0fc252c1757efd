description: The followers are up, but their partitions have no leader.
source: https://github.com/yahoo/CMAK/issues/832
state: healthy
changes:
  cluster_id: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    2: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
  - {id: 1}
  - {id: 2}
  quorum:
    observers: $remove
    voters:
      2: {lag_ms: 60000}
  topics:
    0:
      partitions:
      - id: 0
        replicas: [1, 2, 3]
        isr: [3]
        offline: [3]
      - id: 1
        replicas: [1, 2, 3]
        isr: [3]
        offline: [3]
      - id: 2
        replicas: [1, 2, 3]
        isr: [3]
        offline: [3]
  topic_configs:
    t: {min.insync.replicas: '1'}
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0, t-1, t-2]
    causes: [kafka.partitions.no_leader_to_follow]
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [t-0, t-1, t-2]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_stale]
