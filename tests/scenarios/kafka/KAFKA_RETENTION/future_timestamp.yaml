description: A record with a future timestamp blocks deletion.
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
    settings: {cleanup.policy: delete, retention.ms: '172800000', segment.bytes: '1073741824'}
    overdue: 0.42857142857142855
    ahead_until: '9999-12-31T23:59:59.999999Z'
checks:
  KAFKA_RETENTION:
    severity: warning
    objects: [t-0]
    causes: [kafka.retention.future_timestamp]
