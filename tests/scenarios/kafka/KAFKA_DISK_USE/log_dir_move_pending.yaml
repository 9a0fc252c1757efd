description: A full directory waits for a move to another directory.
source: https://github.com/apache/kafka/pull/13421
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
    t: {cleanup.policy: delete}
  log_dirs:
  - broker: 1
    path: /a
    total_bytes: 536870912000
    usable_bytes: 21474836480
    replicas: {t-0: 515396075520}
  - broker: 1
    path: /b
    total_bytes: 536870912000
    usable_bytes: 536870912000
    moving_in: {t-0: 1073741824}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 966367641600
    replicas: {t-0: 107374182400}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 966367641600
    replicas: {t-0: 107374182400}
  largest_logs: []
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/a']
    causes: [kafka.disk.log_dir_move_pending]
  KAFKA_DISK_SKEW:
    severity: warning
    objects: ['1 (node1):/a', '1 (node1):/b', broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.disk_skew]
