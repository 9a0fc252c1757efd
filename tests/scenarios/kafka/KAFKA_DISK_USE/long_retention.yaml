description: The largest topic has a long retention.
source: https://github.com/getsentry/self-hosted/issues/3258
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  reassignments: $remove
  expected: {1: $remove, 2: $remove, 3: $remove}
  topics:
  - name: replays
    partitions:
    - id: 0
      leader: 1
      replicas: [1]
      isr: [1]
  topic_configs:
    t: $remove
    replays: {min.insync.replicas: '2'}
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 42949672960
    replicas: {replays-0: 1030792151040}
  largest_logs:
  - partition: replays-0
    broker: 1
    size_bytes: 107374182400
    settings: {cleanup.policy: delete, retention.ms: '172800000', segment.bytes: '1073741824', retention.bytes: '-1'}
    overdue: 0.0
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/data']
    causes: [kafka.disk.retention_long]
