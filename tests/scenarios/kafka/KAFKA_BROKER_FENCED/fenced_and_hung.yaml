description: A fenced broker responds but does not fetch metadata.
source: https://github.com/apache/kafka/pull/20331
state: healthy
changes:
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
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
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
      2: {id: 3, lag: 0, lag_ms: 95000}
  topics: []
  topic_configs: {}
checks:
  KAFKA_BROKER_FENCED:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.broker_fenced]
  KAFKA_VOTER_LAG:
    severity: warning
    objects: [observer 3 (node3)]
    causes: [kafka.voter_lag]
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [wait, KAFKA_RECOVERING]
  prod/kafka/node4: [ok]
  prod/kafka/node5: [ok]
  prod/kafka/node6: [ok]
  prod/kafka/node1 prod/kafka/node2: [ok]
  prod/kafka/node5 prod/kafka/node6: [refuse, KAFKA_QUORUM]
