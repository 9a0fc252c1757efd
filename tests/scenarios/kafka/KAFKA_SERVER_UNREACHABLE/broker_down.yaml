description: One broker is down, and every partition has other in-sync replicas.
state: healthy
changes:
  servers:
    3: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
    3: {fenced: true}
  quorum:
    observers:
      0: {lag_ms: 60000}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: {2: 4}
          isr: [1, 2]
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.server.down]
  KAFKA_BROKER_FENCED:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.broker_fenced]
  KAFKA_VOTER_LAG:
    severity: warning
    objects: [observer 4 (node4)]
    causes: [kafka.voter_lag]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0]
    causes: [kafka.under_replicated]
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [t-0]
    causes: [kafka.min_isr.broker_out_of_sync]
  KAFKA_OFFLINE_PARTITIONS:
    severity: ok
    objects: []
    causes: []
