description: Brokers in ZooKeeper mode may restart one at a time.
source: https://github.com/YelpArchive/kafka-utils/issues/150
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
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_MIN_ISR]
