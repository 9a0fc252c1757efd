description: The internal topics have too few replicas.
source: https://github.com/confluentinc/confluent-kafka-dotnet/issues/1768
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  topics:
    0:
      partitions: {1: $remove}
    1:
      name: __consumer_offsets
      partitions:
      - id: 0
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 1
        leader: 2
        replicas: [2]
        isr: [2]
      - id: 2
        leader: 3
        replicas: [3]
        isr: [3]
    2:
      name: __transaction_state
      partitions:
      - id: 0
        leader: 1
        replicas: [1]
        isr: [1]
      - id: 1
        leader: 2
        replicas: [2]
        isr: [2]
      - id: 2
        leader: 3
        replicas: [3]
        isr: [3]
  topic_configs:
    t: {min.insync.replicas: '1'}
    __consumer_offsets: {min.insync.replicas: '1'}
    __transaction_state: {min.insync.replicas: '1'}
checks:
  KAFKA_RF_LOW:
    severity: warning
    objects: [__consumer_offsets, __transaction_state]
    causes: [kafka.replication.factor_low]
