description: The cluster has one broker.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  expected: {1: $remove, 2: $remove, 3: $remove}
  servers:
  - {name: prod/kafka/node1}
  brokers:
  - {id: 1}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [1]
          isr: [1]
  topic_configs:
    t: {min.insync.replicas: '1'}
  broker_configs:
    '1': {transaction.state.log.replication.factor: '3'}
checks:
  KAFKA_RF_LOW:
    severity: warning
    objects: [t]
    causes: [kafka.replication.single_broker]
