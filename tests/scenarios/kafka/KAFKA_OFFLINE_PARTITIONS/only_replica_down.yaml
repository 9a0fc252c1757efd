description: The only replica of a partition is on a stopped broker.
source: https://besthub.dev/articles/understanding-kafka-partition-failover-when-a-broker-goes-offline-2759def02999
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
      0: {lag_ms: 60000}
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
  topics:
    0:
      partitions:
      - id: 0
        replicas: [4]
        isr: [4]
        offline: [4]
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [t-0]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_empty]
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_empty]
