description: There are too few brokers to create __transaction_state.
source: https://github.com/Apicurio/apicurio-registry/issues/1147
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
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
      replicas: [1]
      isr: [1]
  broker_configs:
    '1': {offsets.topic.replication.factor: '1', transaction.state.log.replication.factor: '3'}
    '': {}
checks:
  KAFKA_OFFSETS_TOPIC:
    severity: warning
    objects: [__transaction_state]
    causes: [kafka.internal_topic.too_few_brokers]
