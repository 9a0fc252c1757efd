description: A broker that is refilling an empty disk is not reported as skewed.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/8078
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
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
          replicas: [3, 1, 2]
          isr: [1, 2]
        6:
          id: 6
          leader: 1
          replicas: [3, 1, 2]
          isr: [1, 2]
        7:
          id: 7
          leader: 1
          replicas: [3, 1, 2]
          isr: [1, 2]
        8:
          id: 8
          leader: 1
          replicas: [3, 1, 2]
          isr: [1, 2]
        9:
          id: 9
          leader: 1
          replicas: [3, 1, 2]
          isr: [1, 2]
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 644245094400
    replicas: {t-0: 429496729600}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 644245094400
    replicas: {t-0: 429496729600}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1072668082176
    replicas: {t-0: 1073741824}
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0, t-1, t-2, t-3, t-4, t-5, t-6, t-7, t-8, t-9]
    causes: [kafka.lagging.one_broker]
  KAFKA_DISK_SKEW:
    severity: ok
    objects: []
    causes: []
  KAFKA_LEADER_SKEW:
    severity: ok
    objects: []
    causes: []
