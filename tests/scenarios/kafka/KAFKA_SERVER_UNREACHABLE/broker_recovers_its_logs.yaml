description: A broker's port is closed while it recovers its logs.
source: https://github.com/strimzi/proposals/pull/229
state: healthy
changes:
  cluster_id: $remove
  topic_configs: $remove
  reassignments: $remove
  expected:
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
    3:
      roles: [controller]
    4:
      name: prod/kafka/node5
      host: node5
      node_id: 5
      roles: [controller]
    5:
      name: prod/kafka/node6
      host: node6
      node_id: 6
      roles: [controller]
  servers:
    3: $remove
    2: {error: connection refused, error_code: UNREACHABLE, refused: true}
  brokers:
    3: $remove
    2: {fenced: true}
  quorum:
    leader_id: 4
    voters:
      0: {id: 4}
      1: {id: 5}
      2: {id: 6}
    observers:
      0: {id: 1}
      1: {id: 2, lag: 0, lag_ms: 100}
      2: {id: 3, lag: 0, lag_ms: 100}
  topics:
    0:
      partitions:
        1: $remove
        0:
          isr: [1, 2]
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.server.starting]
  KAFKA_BROKER_FENCED:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.broker.catching_up]
