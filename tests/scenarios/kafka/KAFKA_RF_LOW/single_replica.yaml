description: A topic has one replica.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  expected:
    2: $remove
    3: $remove
    1: {roles: $remove}
  servers: {2: $remove, 3: $remove}
  brokers:
  - {id: 1}
  - {id: 2}
  topics:
  - name: __consumer_offsets
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 2]
      isr: [1, 2]
  - name: t
    partitions:
    - id: 0
      leader: 1
      replicas: [1]
      isr: [1]
  topic_configs:
    __consumer_offsets: {min.insync.replicas: '2'}
    t: {min.insync.replicas: '1'}
checks:
  KAFKA_RF_LOW:
    severity: warning
    objects: [__consumer_offsets, t]
    causes: [kafka.replication.factor_low]
