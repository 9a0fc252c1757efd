description: The ZooKeeper controller never started the reassignment.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: {voters: $remove, observers: $remove, epoch: $remove, high_watermark: $remove, by_zookeeper: true}
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: [4, 1, 2, 3]
  broker_configs: {}
  reassignments:
  - partition: t-0
    adding: [4]
    removing: [1]
  reassignment_samples:
  - at: '2026-11-24T23:00:00Z'
    copied_bytes: {t-0: 0}
  - at: '2026-11-25T00:00:00Z'
    copied_bytes: {t-0: 0}
  log_dirs:
  - {broker: 4, path: /data, total_bytes: 107374182400, usable_bytes: 107374182400}
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [t-0]
    causes: [kafka.reassignment.never_started]
