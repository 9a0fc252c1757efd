description: Every write needs all three replicas.
source: https://repost.aws/knowledge-center/msk-avoid-disruption-during-patching
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: pay
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
  topic_configs:
    t: $remove
    pay: {min.insync.replicas: '3'}
checks:
  KAFKA_RF_LOW:
    severity: warning
    objects: [pay]
    causes: [kafka.replication.min_isr_equals_factor]
gate:
  prod/kafka/node1: [refuse, KAFKA_REPLICAS_AT_MIN]
  prod/kafka/node2: [refuse, KAFKA_REPLICAS_AT_MIN]
  prod/kafka/node3: [refuse, KAFKA_REPLICAS_AT_MIN]
  prod/kafka/node1 prod/kafka/node2: [refuse, KAFKA_QUORUM, KAFKA_REPLICAS_AT_MIN]
  prod/kafka/node2 prod/kafka/node3: [refuse, KAFKA_QUORUM, KAFKA_REPLICAS_AT_MIN]
