description: Most of a tiered log is not yet in remote storage.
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
      partitions:
        1: $remove
        0:
          replicas: [1]
          isr: [1]
  log_dirs: []
  largest_logs:
  - partition: t-0
    broker: 1
    size_bytes: 107374182400
    settings: {remote.storage.enable: 'true', local.retention.bytes: '-1', retention.ms: '1'}
    uncopied: 1.0
checks:
  KAFKA_RETENTION:
    severity: warning
    objects: [t-0]
    causes: [kafka.retention.remote_copy_behind]
