description: A directory went offline while the others are nearly full.
source: https://www.data-dynamics.io/en/blog/kafka-disk-full-incident-response
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  topics:
    0:
      partitions:
        1: $remove
        0:
          isr: [1, 2]
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 53687091200
    replicas: {t-0: 1020054732800}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 53687091200
    replicas: {t-0: 1020054732800}
  - {broker: 3, path: /data, error: KafkaStorageError}
checks:
  KAFKA_LOG_DIR_OFFLINE:
    severity: critical
    objects: ['3 (node3):/data']
    causes: [kafka.disk.offline_probably_full]
