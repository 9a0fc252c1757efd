description: A fenced broker is fetching the metadata log.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  brokers:
    3: $remove
    2: {fenced: true}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          isr: [1, 2]
checks:
  KAFKA_BROKER_FENCED:
    severity: critical
    objects: [prod/kafka/node3]
    causes: [kafka.broker.catching_up]
