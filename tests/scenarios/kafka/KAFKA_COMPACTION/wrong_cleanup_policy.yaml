description: __consumer_offsets has cleanup.policy=delete.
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
    __consumer_offsets: {min.insync.replicas: '2', cleanup.policy: delete}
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
  KAFKA_COMPACTION:
    severity: warning
    objects: [__consumer_offsets-0]
    causes: [kafka.compaction.wrong_policy]
