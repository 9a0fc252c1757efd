description: Brokers were removed while they still had replicas.
source: https://github.com/banzaicloud/koperator/issues/272
state: healthy
changes:
  expected:
    4: {name: prod/kafka/node5, host: node5, node_id: 5}
    5: {name: prod/kafka/node6, host: node6, node_id: 6}
    6: {name: prod/kafka/node7, host: node7, node_id: 7}
    7: {name: prod/kafka/node8, host: node8, node_id: 8}
    8: {name: prod/kafka/node9, host: node9, node_id: 9}
  servers:
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
    6: {name: prod/kafka/node7}
    7: {name: prod/kafka/node8}
    8: {name: prod/kafka/node9}
  brokers:
    4: {id: 5}
    5: {id: 6}
    6: {id: 7}
    7: {id: 8}
    8: {id: 9}
  quorum:
    observers:
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
      3: {id: 7, lag: 0, lag_ms: 100}
      4: {id: 8, lag: 0, lag_ms: 100}
      5: {id: 9, lag: 0, lag_ms: 100}
  topics:
    0:
      name: o
      partitions:
        1:
          leader: 4
          replicas: [4, 5, 6]
          isr: [4, 5, 6]
        2:
          id: 2
          leader: 1
          replicas: [7, 8, 1]
          isr: [1]
        3:
          id: 3
          leader: 4
          replicas: [4, 7, 2]
          isr: [4, 7, 2]
  topic_configs:
    t: $remove
    o: {min.insync.replicas: '2'}
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [o-2]
    causes: [kafka.under_min_isr]
gate:
  prod/kafka/node1: [wait, KAFKA_LAST_IN_SYNC, KAFKA_MIN_ISR]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node4: [ok]
  prod/kafka/node5: [ok]
  prod/kafka/node6: [ok]
  prod/kafka/node7: [wait, KAFKA_MIN_ISR]
  prod/kafka/node8: [wait, KAFKA_MIN_ISR]
  prod/kafka/node9: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node8 prod/kafka/node9: [wait, KAFKA_MIN_ISR]
