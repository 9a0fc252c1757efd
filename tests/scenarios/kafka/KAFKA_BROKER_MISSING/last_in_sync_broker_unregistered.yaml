description: The unregistered broker has the last in-sync replica.
state: healthy
changes:
  servers:
    3: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers: {3: $remove}
  quorum:
    observers:
      0: {lag_ms: 60000}
  topics:
    0:
      partitions:
      - id: 0
        replicas: [4, 2]
        isr: [4]
        offline: [4]
checks:
  KAFKA_BROKER_MISSING:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_stale]
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [t-0]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_stale]
