description: An upgraded broker with a pinned protocol is catching up.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected:
    3: $remove
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
  servers:
    3: $remove
    0: {by_zookeeper: true, release: '1.0'}
    1: {by_zookeeper: true, release: '1.0'}
    2: {by_zookeeper: true, release: '1.1'}
  brokers: {3: $remove}
  topics:
    0:
      partitions:
        0:
          isr: [1, 2]
        1:
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        2:
          id: 2
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        3:
          id: 3
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        4:
          id: 4
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        5:
          id: 5
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        6:
          id: 6
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        7:
          id: 7
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
        8:
          id: 8
          leader: 1
          replicas: [1, 2, 3]
          isr: [1, 2]
  broker_configs:
    '1': {inter.broker.protocol.version: 1.0-IV0}
    '2': {inter.broker.protocol.version: 1.0-IV0}
    '3': {inter.broker.protocol.version: 1.0-IV0}
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [prod/kafka/node1, prod/kafka/node2]
    causes: [kafka.upgrade.mixed_versions]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0, t-1, t-2, t-3, t-4, t-5, t-6, t-7, t-8]
    causes: [kafka.lagging.one_broker]
