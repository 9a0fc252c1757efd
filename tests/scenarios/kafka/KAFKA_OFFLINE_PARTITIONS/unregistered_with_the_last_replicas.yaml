description: An unregistered broker has the last in-sync replicas.
source: https://github.com/bitnami/charts/issues/31596
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
  - name: first_topic
    partitions:
    - id: 0
      replicas: [100]
      isr: [100]
      offline: [100]
    - id: 1
      leader: 1
      replicas: [1, 2, 100]
      isr: [1, 2]
    - id: 2
      leader: 2
      replicas: [2, 3]
      isr: [2, 3]
  topic_configs:
    t: $remove
    first_topic: {min.insync.replicas: '2'}
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [first_topic-0]
    causes: [kafka.last_replica.broker_removed, kafka.last_replica.elect_empty]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [first_topic-1]
    causes: [kafka.last_replica.broker_removed, kafka.last_replica.elect_empty]
