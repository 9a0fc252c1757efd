description: Deleted files that are still open fill the volume.
source: https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/513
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
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 536870912000
    usable_bytes: 17179869184
    replicas: {t-0: 193273528320}
  - broker: 2
    path: /data
    total_bytes: 536870912000
    usable_bytes: 18253611008
    replicas: {t-0: 193273528320}
  - broker: 3
    path: /data
    total_bytes: 536870912000
    usable_bytes: 19327352832
    replicas: {t-0: 193273528320}
  largest_logs: []
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/data', '2 (node2):/data', '3 (node3):/data']
    causes: [kafka.disk.other_files]
