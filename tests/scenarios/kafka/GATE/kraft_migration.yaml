description: Brokers may restart during a KRaft migration.
source: https://github.com/strimzi/proposals/pull/90
state: healthy
changes:
  expected:
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
    3:
      name: prod/kafka/node11
      host: node11
      node_id: 11
      roles: [controller]
    4:
      name: prod/kafka/node12
      host: node12
      node_id: 12
      roles: [controller]
    5:
      name: prod/kafka/node13
      host: node13
      node_id: 13
      roles: [controller]
  servers:
    0: {by_zookeeper: true}
    1: {by_zookeeper: true}
    2: {by_zookeeper: true}
    3: {name: prod/kafka/node11}
    4: {name: prod/kafka/node12}
    5: {name: prod/kafka/node13}
  brokers: {3: $remove}
  quorum:
    observers: $remove
    leader_id: 11
    voters:
      0: {id: 11}
      1: {id: 12}
      2: {id: 13}
  topics:
    0:
      name: orders
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
        2:
          id: 2
          leader: 3
          replicas: [3, 1, 2]
          isr: [3, 1, 2]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
  volumes: []
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node11: [ok]
  prod/kafka/node12: [ok]
  prod/kafka/node13: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR]
  prod/kafka/node12 prod/kafka/node13: [refuse, KAFKA_QUORUM]
