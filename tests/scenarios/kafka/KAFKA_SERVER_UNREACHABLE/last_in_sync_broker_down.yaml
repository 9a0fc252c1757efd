description: The last in-sync broker is down, and an out-of-sync replica is up.
source: https://www.besthub.dev/articles/why-does-kafka-partition-lose-its-leader-a-deep-dive-into-index-corruption-and-recovery-9baae7ab413c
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
        replicas: [4, 2]
        isr: [4]
        offline: [4]
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_stale]
  KAFKA_BROKER_FENCED:
    severity: critical
    objects: [prod/kafka/node4]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_stale]
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [t-0]
    causes: [kafka.last_replica.broker_down, kafka.last_replica.elect_stale]
