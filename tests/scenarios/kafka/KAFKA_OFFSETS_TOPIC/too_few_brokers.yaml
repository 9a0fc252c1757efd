description: There are too few brokers to create __consumer_offsets.
source: https://github.com/xtdb/xtdb/pull/5632
state: healthy
changes:
  expected: {1: $remove, 2: $remove, 3: $remove}
  servers:
  - {name: prod/kafka/node1}
  brokers:
  - {id: 1}
  quorum:
    observers: $remove
    voters: {1: $remove, 2: $remove}
  topics:
  - name: tx-log
    partitions:
    - id: 0
      leader: 1
      replicas: [1]
      isr: [1]
  topic_configs:
    t: $remove
    tx-log: {min.insync.replicas: '2'}
  broker_configs:
    '1': {offsets.topic.replication.factor: '3'}
    '': {}
checks:
  KAFKA_OFFSETS_TOPIC:
    severity: warning
    objects: [__consumer_offsets]
    causes: [kafka.internal_topic.too_few_brokers]
