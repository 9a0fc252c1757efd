description: The brokers hold __consumer_offsets, which the cluster does not know.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  topics: []
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1030792151040
    replicas: {orders-0: 42949672960}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1030792151040
    replicas: {orders-0: 42949672960}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1030792151040
    replicas: {orders-0: 42949672960}
checks:
  KAFKA_LOG_LEFT:
    severity: critical
    objects: [broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.stray_logs.metadata_lost]
