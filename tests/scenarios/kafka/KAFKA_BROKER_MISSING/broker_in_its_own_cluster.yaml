description: A broker responds, but forms a cluster of its own.
source: https://github.com/bitnami/containers/issues/43516
state: healthy
changes:
  expected:
    3: $remove
    1: {roles: $remove}
    2: {roles: $remove}
  servers: {3: $remove}
  brokers:
  - {id: 1}
  quorum:
    voters: {1: $remove, 2: $remove}
    observers:
    - {id: 2}
    - {id: 3}
  topics:
  - name: a
    partitions:
    - id: 0
      leader: 1
      replicas: [1]
      isr: [1]
  topic_configs:
    t: $remove
    a: {min.insync.replicas: '2'}
checks:
  KAFKA_BROKER_MISSING:
    severity: critical
    objects: [prod/kafka/node2, prod/kafka/node3]
    causes: [kafka.broker.other_cluster]
