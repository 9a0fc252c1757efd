description: The last in-sync broker is starting, so no lossy election is offered.
state: healthy
changes:
  expected:
    4: {name: prod/kafka/node5, host: node5, node_id: 5}
    5: {name: prod/kafka/node6, host: node6, node_id: 6}
  servers:
    3: {error: connection refused, error_code: UNREACHABLE, refused: true}
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
    3: {fenced: true}
    4: {id: 5}
    5: {id: 6}
  quorum:
    observers:
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
  topics:
    0:
      partitions:
      - id: 0
        replicas: [4, 2]
        isr: [4]
        offline: [4]
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.server.starting]
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [t-0]
    causes: [kafka.offline_partitions]
