description: A broker came back with its data under another ID.
source: https://github.com/MicrosoftDocs/azure-docs/pull/82123
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: o
      partitions:
        0:
          replicas: {2: 5}
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 5, 1]
          isr: [2, 1]
        2:
          id: 2
          leader: 1
          replicas: [5, 1, 2]
          isr: [1, 2]
        3:
          id: 3
          replicas: [5]
          isr: [5]
          offline: [5]
  topic_configs:
    t: $remove
    o: {min.insync.replicas: '1'}
  log_dirs:
  - broker: 1
    path: /d
    replicas: {o-0: 1000000000, o-1: 1000000000, o-2: 1000000000}
  - broker: 2
    path: /d
    replicas: {o-0: 1000000000, o-1: 1000000000, o-2: 1000000000}
  - broker: 3
    path: /d
    replicas: {o-0: 1000000000, o-1: 1000000000, o-2: 1000000000, o-3: 1000000000}
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [o-3]
    causes: [kafka.broker.renumbered]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [o-0, o-1, o-2]
    causes: [kafka.broker.renumbered]
  KAFKA_LOG_LEFT:
    severity: warning
    objects: [broker 3 (node3)]
    causes: [kafka.log_left]
