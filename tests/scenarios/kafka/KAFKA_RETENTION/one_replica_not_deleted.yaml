description: One broker keeps what the others have deleted.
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
      partitions: {1: $remove}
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
    severity: warning
    objects: [t-0]
    causes: [kafka.retention.one_replica_not_deleted]
