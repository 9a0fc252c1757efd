description: The followers of an isolated leader may restart, but the leader may not.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/6052
state: healthy
changes:
  expected:
    3: $remove
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {voters: $remove, observers: $remove, epoch: $remove, high_watermark: $remove, by_zookeeper: true}
  topics:
    0:
      name: websocket
      partitions:
        0:
          isr: [1]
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
    websocket: {min.insync.replicas: '1'}
gate:
  prod/kafka/node1: [wait, KAFKA_LAST_IN_SYNC]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node1 prod/kafka/node2: [wait, KAFKA_LAST_IN_SYNC]
  prod/kafka/node2 prod/kafka/node3: [ok]
