description: __consumer_offsets will have fewer replicas than its minimum.
source: https://github.com/Yolean/kubernetes-kafka/issues/139
state: healthy
changes:
  expected: {3: $remove}
  servers:
    3: $remove
    0: {release: '3.6'}
    1: {release: '3.6'}
    2: {release: '3.6'}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions: {1: $remove}
  broker_configs:
    '1': {offsets.topic.replication.factor: '1', min.insync.replicas: '2'}
    '2': {offsets.topic.replication.factor: '1', min.insync.replicas: '2'}
    '3': {offsets.topic.replication.factor: '1', min.insync.replicas: '2'}
checks:
  KAFKA_OFFSETS_TOPIC:
    severity: warning
    objects: [__consumer_offsets]
    causes: [kafka.internal_topic.unwritable]
