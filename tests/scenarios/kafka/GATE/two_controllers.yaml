description: Neither of two controllers may stop unless the risk is accepted.
source: https://github.com/bitnami/charts/issues/20496
state: healthy
changes:
  expected: {2: $remove, 3: $remove}
  servers: {2: $remove, 3: $remove}
  brokers:
  - {id: 1}
  - {id: 2}
  quorum:
    observers: $remove
    voters: {2: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [1, 2]
          isr: [1, 2]
  topic_configs:
    t: {min.insync.replicas: '1'}
gate:
  prod/kafka/node1: [refuse, KAFKA_NO_SPARE_VOTER]
  prod/kafka/node2: [refuse, KAFKA_NO_SPARE_VOTER]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_NO_SPARE_VOTER]
