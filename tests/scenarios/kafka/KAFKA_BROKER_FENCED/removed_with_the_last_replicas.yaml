description: A broker was removed although it has the last in-sync replicas.
source: https://github.com/bitnami/charts/issues/31596
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers:
    3: {id: 100, fenced: true}
    4: {id: 101, fenced: true}
    5: {id: 102, fenced: true}
  quorum: {observers: $remove}
  topics:
  - name: first_topic
    partitions:
    - id: 0
      replicas: [100]
      isr: [100]
      offline: [100]
    - id: 1
      replicas: [101]
      isr: [101]
      offline: [101]
    - id: 2
      replicas: [102]
      isr: [102]
      offline: [102]
  topic_configs:
    t: $remove
    first_topic: {min.insync.replicas: '2'}
checks:
  KAFKA_BROKER_FENCED:
    severity: warning
    objects: [broker 100, broker 101, broker 102]
    causes: [kafka.last_replica.broker_removed, kafka.last_replica.elect_empty]
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [first_topic-0, first_topic-1, first_topic-2]
    causes: [kafka.last_replica.unlisted_broker_down, kafka.last_replica.elect_empty]
