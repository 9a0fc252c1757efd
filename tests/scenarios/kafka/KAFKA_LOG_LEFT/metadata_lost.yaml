description: The cluster has lost its topics, and the brokers still hold them.
source: https://github.com/confluentinc/cp-docker-images/issues/674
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
    usable_bytes: 1073741821000
    replicas: {orders-0: 1000, __consumer_offsets-0: 1000, __consumer_offsets-1: 1000}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1073741821000
    replicas: {orders-0: 1000, __consumer_offsets-0: 1000, __consumer_offsets-1: 1000}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1073741821000
    replicas: {orders-0: 1000, __consumer_offsets-0: 1000, __consumer_offsets-1: 1000}
checks:
  KAFKA_LOG_LEFT:
    severity: critical
    objects: [broker 1 (node1), broker 2 (node2), broker 3 (node3)]
    causes: [kafka.stray_logs.metadata_lost]
