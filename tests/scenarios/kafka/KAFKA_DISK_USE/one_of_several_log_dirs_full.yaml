description: One log directory is full while its siblings have space.
source: https://github.com/strimzi/kafka-quotas-plugin/issues/2
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {1: $remove, 2: $remove, 3: $remove}
  topics:
    0:
      name: orders
      partitions:
        0:
          replicas: [1]
          isr: [1]
        1:
          leader: 1
          replicas: [1]
          isr: [1]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
  log_dirs:
  - broker: 1
    path: /d1
    total_bytes: 1073741824000
    usable_bytes: 75161927680
    replicas: {orders-0: 998579896320}
  - broker: 1
    path: /d2
    total_bytes: 1073741824000
    usable_bytes: 1072668082176
    replicas: {orders-1: 1073741824}
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/d1']
    causes: [kafka.disk.space_in_other_log_dirs]
  KAFKA_DISK_SKEW:
    severity: warning
    objects: ['1 (node1):/d1', '1 (node1):/d2']
    causes: [kafka.balance.log_dirs_skewed]
