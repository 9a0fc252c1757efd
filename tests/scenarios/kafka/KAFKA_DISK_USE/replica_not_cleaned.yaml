description: One broker stopped deleting a log after moving it between directories.
source: https://github.com/apache/kafka/pull/13847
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
      name: events
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
  topic_configs:
    t: $remove
    events: {min.insync.replicas: '2', cleanup.policy: delete}
  log_dirs:
  - broker: 1
    path: /d0
    total_bytes: 1073741824000
    usable_bytes: 966367641600
    replicas: {events-0: 53687091200, events-1: 53687091200}
  - {broker: 1, path: /d1, total_bytes: 1073741824000, usable_bytes: 1073741824000}
  - broker: 2
    path: /d0
    total_bytes: 1073741824000
    usable_bytes: 85899345920
    replicas: {events-0: 934155386880, events-1: 53687091200}
  - {broker: 2, path: /d1, total_bytes: 1073741824000, usable_bytes: 1073741824000}
  - broker: 3
    path: /d0
    total_bytes: 1073741824000
    usable_bytes: 966367641600
    replicas: {events-0: 53687091200, events-1: 53687091200}
  - {broker: 3, path: /d1, total_bytes: 1073741824000, usable_bytes: 1073741824000}
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['2 (node2):/d0']
    causes: [kafka.disk.logs_not_cleaned]
  KAFKA_RETENTION:
    severity: warning
    objects: [events-0]
    causes: [kafka.retention.one_replica_not_deleted]
