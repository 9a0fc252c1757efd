description: The previously restarted broker has not caught up.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/3749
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
        0:
          leader: 2
          replicas: [1, 2]
          isr: [2]
        1:
          leader: 2
          replicas: [2, 3]
          isr: [2, 3]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '1'}
checks:
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [orders-0]
    causes: [kafka.min_isr.broker_out_of_sync]
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [wait, KAFKA_LAST_IN_SYNC]
  prod/kafka/node3: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_LAST_IN_SYNC]
