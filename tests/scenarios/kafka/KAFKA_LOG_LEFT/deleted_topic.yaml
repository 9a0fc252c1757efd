description: A broker keeps the logs of a deleted topic.
source: https://github.com/apache/kafka/pull/7741
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  topics:
    0:
      name: orders
      partitions: {1: $remove}
  log_dirs:
  - broker: 1
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1029718409216
    replicas: {orders-0: 1073741824, old-0: 42949672960}
  - broker: 2
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1072668082176
    replicas: {orders-0: 1073741824}
  - broker: 3
    path: /data
    total_bytes: 1073741824000
    usable_bytes: 1072668082176
    replicas: {orders-0: 1073741824}
checks:
  KAFKA_LOG_LEFT:
    severity: warning
    objects: [broker 1 (node1)]
    causes: [kafka.log_left]
