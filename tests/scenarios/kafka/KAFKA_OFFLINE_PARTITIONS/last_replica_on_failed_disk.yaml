description: The last in-sync replica is on a failed disk.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/4844
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
  - name: interfaz
    partitions:
    - id: 0
      replicas: [1]
      isr: [1]
      offline: [1]
    - id: 1
      replicas: [1, 2]
      isr: [1]
      offline: [1]
  topic_configs:
    t: $remove
    interfaz: {min.insync.replicas: '1'}
  log_dirs:
  - {broker: 1, path: /data/a, error: KafkaStorageError}
  - {broker: 1, path: /data/b}
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [interfaz-0, interfaz-1]
    causes: [kafka.last_replica.disk_failed, kafka.last_replica.elect_stale, kafka.last_replica.elect_empty]
  KAFKA_LOG_DIR_OFFLINE:
    severity: critical
    objects: ['1 (node1):/data/a']
    causes: [kafka.last_replica.disk_failed, kafka.last_replica.elect_stale, kafka.last_replica.elect_empty]
