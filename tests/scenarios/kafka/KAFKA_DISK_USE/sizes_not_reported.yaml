description: Brokers before Kafka 3.3 do not report volume sizes.
state: healthy
changes:
  expected: {1: $remove, 2: $remove, 3: $remove}
  servers:
  - {name: prod/kafka/node1}
  brokers:
  - {id: 1}
  quorum: {observers: $remove}
  topics: []
  topic_configs: {}
  log_dirs:
  - {broker: 1, path: /data}
checks:
  KAFKA_DISK_USE:
    severity: unknown
    objects: ['1 (node1):/data']
    causes: [kafka.disk.size_unknown]
