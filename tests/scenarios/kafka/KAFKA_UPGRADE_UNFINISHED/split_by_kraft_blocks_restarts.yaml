description: No other broker may restart while one follows empty controllers.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/9108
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
    1: {by_zookeeper: true}
    2: {by_zookeeper: true}
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
  - {id: 2}
  - {id: 3}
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
          leader: 2
          isr: [2, 3]
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: critical
    objects: [prod/kafka/node1]
    causes: [kafka.upgrade.split_cluster]
gate:
  prod/kafka/node1: [wait, KAFKA_RECOVERING]
  prod/kafka/node2: [wait, KAFKA_METADATA_LOST, KAFKA_MIN_ISR]
  prod/kafka/node3: [wait, KAFKA_METADATA_LOST, KAFKA_MIN_ISR]
  prod/kafka/node4: [wait, KAFKA_METADATA_LOST]
  prod/kafka/node5: [wait, KAFKA_METADATA_LOST]
  prod/kafka/node6: [wait, KAFKA_METADATA_LOST]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_METADATA_LOST, KAFKA_MIN_ISR, KAFKA_RECOVERING]
  prod/kafka/node5 prod/kafka/node6: [refuse, KAFKA_METADATA_LOST, KAFKA_QUORUM]
