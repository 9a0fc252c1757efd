description: The brokers are balanced, but their directories are not.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/7227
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
          replicas: [1]
          isr: [1]
        1:
          leader: 2
          replicas: [2]
          isr: [2]
        2:
          id: 2
          leader: 3
          replicas: [3]
          isr: [3]
  log_dirs:
  - broker: 1
    path: /d0
    total_bytes: 1073741824000
    usable_bytes: 751619276800
    replicas: {t-10: 322122547200}
  - broker: 1
    path: /d1
    total_bytes: 1073741824000
    usable_bytes: 1020054732800
    replicas: {t-11: 53687091200}
  - broker: 2
    path: /d0
    total_bytes: 1073741824000
    usable_bytes: 751619276800
    replicas: {t-20: 322122547200}
  - broker: 2
    path: /d1
    total_bytes: 1073741824000
    usable_bytes: 1020054732800
    replicas: {t-21: 53687091200}
  - broker: 3
    path: /d0
    total_bytes: 1073741824000
    usable_bytes: 751619276800
    replicas: {t-30: 322122547200}
  - broker: 3
    path: /d1
    total_bytes: 1073741824000
    usable_bytes: 1020054732800
    replicas: {t-31: 53687091200}
checks:
  KAFKA_DISK_SKEW:
    severity: warning
    objects: ['1 (node1):/d0', '1 (node1):/d1', '2 (node2):/d0', '2 (node2):/d1', '3 (node3):/d0', '3 (node3):/d1']
    causes: [kafka.balance.log_dirs_skewed]
