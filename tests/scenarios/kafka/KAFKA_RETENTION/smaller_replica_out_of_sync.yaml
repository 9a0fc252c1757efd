description: A smaller replica that is still catching up proves nothing.
source: https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/562
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {3: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          leader: 2
          isr: [2]
  topic_configs:
    t: {min.insync.replicas: $remove, cleanup.policy: delete}
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1071594340352
    replicas: {t-0: 2147483648}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 751619276800
    replicas: {t-0: 322122547200}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1071594340352
    replicas: {t-0: 2147483648}
  largest_logs: []
checks:
  KAFKA_RETENTION:
    severity: ok
    objects: []
    causes: []
