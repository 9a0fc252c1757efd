description: Disks of equal size hold unequal amounts.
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
          leader: 1
          replicas: [1]
          isr: [1]
        2:
          id: 2
          leader: 2
          replicas: [2]
          isr: [2]
        3:
          id: 3
          leader: 3
          replicas: [3]
          isr: [3]
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 536870912000
    replicas: {t-1: 536870912000}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 536870912000
    replicas: {t-2: 536870912000}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 2147483648000
    replicas: {t-3: 2147483648000}
checks:
  KAFKA_DISK_SKEW:
    severity: warning
    objects: [broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.disk_skew]
