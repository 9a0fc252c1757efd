description: __consumer_offsets fills the disk.
source: https://github.com/kafka-dev/kafka/issues/75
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
      name: __consumer_offsets
      partitions: {1: $remove}
  topic_configs:
    t: $remove
    __consumer_offsets: {min.insync.replicas: '2'}
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 53687091200
    replicas: {__consumer_offsets-0: 1020054732800}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 53687091200
    replicas: {__consumer_offsets-0: 1020054732800}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 53687091200
    replicas: {__consumer_offsets-0: 1020054732800}
checks:
  KAFKA_DISK_USE:
    severity: critical
    objects: ['1 (node1):/data', '2 (node2):/data', '3 (node3):/data']
    causes: [kafka.disk.internal_topic]
  KAFKA_COMPACTION:
    severity: warning
    objects: [__consumer_offsets-0]
    causes: [kafka.compaction]
