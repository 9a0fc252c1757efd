description: The target broker has an offline log directory.
source: https://github.com/cruise-control-for-kafka/cruise-control/issues/1167
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topics:
    0:
      partitions:
        1: $remove
        0:
          replicas: {3: 4}
  reassignments:
  - partition: t-0
    adding: [4]
    removing: [3]
  reassignment_samples:
  - at: '2026-11-24T23:20:00Z'
    copied_bytes: {t-0: 1073741824}
  - at: '2026-11-24T23:40:00Z'
    copied_bytes: {t-0: 1073741824}
  - at: '2026-11-25T00:00:00Z'
    copied_bytes: {t-0: 1073741824}
  log_dirs:
  - {broker: 4, path: /data, error: KafkaStorageError}
checks:
  KAFKA_REASSIGNMENT_STUCK:
    severity: critical
    objects: [t-0]
    causes: [kafka.reassignment.target_disk_offline]
