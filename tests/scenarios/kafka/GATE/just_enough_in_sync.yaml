description: One broker may stop while just enough replicas stay in sync.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/13031
state: healthy
gate:
  prod/kafka/node1: [ok]
  prod/kafka/node2: [ok]
  prod/kafka/node3: [ok]
  prod/kafka/node4: [ok]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_MIN_ISR, KAFKA_QUORUM]
  prod/kafka/node3 prod/kafka/node4: [refuse, KAFKA_MIN_ISR]
