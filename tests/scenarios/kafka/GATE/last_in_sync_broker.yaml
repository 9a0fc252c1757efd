description: The last in-sync broker may not stop.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/7484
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
      name: orders
      partitions:
        1: $remove
        0:
          isr: [1]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
gate:
  prod/kafka/node1: [wait, KAFKA_LAST_IN_SYNC, KAFKA_MIN_ISR]
  prod/kafka/node2: [wait, KAFKA_MIN_ISR]
  prod/kafka/node3: [wait, KAFKA_MIN_ISR]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_MIN_ISR]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR]
