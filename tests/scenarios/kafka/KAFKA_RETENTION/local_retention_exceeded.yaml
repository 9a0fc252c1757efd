description: A tiered topic exceeds local.retention.bytes.
source: https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/596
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
    settings: {cleanup.policy: delete, retention.ms: '172800000', segment.bytes: '1073741824', remote.storage.enable: 'true',
      local.retention.bytes: '4294967296'}
checks:
  KAFKA_RETENTION:
    severity: warning
    objects: [t-0]
    causes: [kafka.retention.remote_copy_behind]
