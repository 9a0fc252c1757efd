description: Replicas remain on a broker that was removed.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/4090
state: healthy
changes:
  cluster: test
  expected:
    2: $remove
    3: $remove
    0: {name: test/kafka/node1}
    1: {name: test/kafka/node2}
  servers:
  - {name: test/kafka/node1}
  - {name: test/kafka/node2}
  brokers:
  - {id: 1}
  - {id: 2}
  quorum:
    observers: $remove
    voters: {2: $remove}
  topics:
    0:
      name: samples
      partitions:
        0:
          replicas: [1, 2]
          isr: [1, 2]
        1:
          leader: 1
          replicas: [1, 3]
          isr: [1]
          offline: [3]
        2:
          id: 2
          leader: 2
          replicas: [3, 2]
          isr: [2]
          offline: [3]
  topic_configs:
    t: $remove
    samples: {unclean.leader.election.enable: 'false', min.insync.replicas: '1'}
  broker_configs:
    '': {}
    '1': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
    '2': {min.insync.replicas: '1', default.replication.factor: '3', unclean.leader.election.enable: 'false'}
  reassignment_samples: []
  log_dirs:
  - broker: 1
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {samples-0: 1073741824, samples-1: 1073741824}
  - broker: 2
    path: /data/kafka
    total_bytes: 107374182400
    usable_bytes: 85899345920
    replicas: {samples-0: 1073741824, samples-2: 1073741824}
  groups: []
  group_samples: []
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [samples-1, samples-2]
    causes: [kafka.broker.removed]
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [samples-1, samples-2]
    causes: [kafka.broker.removed]
gate:
  test/kafka/node1: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_NO_SPARE_VOTER]
  test/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_NO_SPARE_VOTER]
  test/kafka/node1 test/kafka/node2: [refuse, KAFKA_LAST_IN_SYNC, KAFKA_NO_SPARE_VOTER]
