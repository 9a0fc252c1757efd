description: An empty log is not a sign of lost metadata.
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
    usable_bytes: 1073741823000
    replicas: {orders-0: 1000}
  - {broker: 2, path: /data, total_bytes: 1073741824000, usable_bytes: 1073741824000}
  - {broker: 3, path: /data, total_bytes: 1073741824000, usable_bytes: 1073741824000}
checks:
  KAFKA_LOG_LEFT:
    severity: ok
    objects: []
    causes: []
