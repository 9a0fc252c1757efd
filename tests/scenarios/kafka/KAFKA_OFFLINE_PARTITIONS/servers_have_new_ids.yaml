description: Servers came back empty under new IDs.
source: https://github.com/bitnami/charts/issues/10361
state: healthy
changes:
  expected:
  - {name: prod/kafka/node1, host: node1}
  - {name: prod/kafka/node2, host: node2}
  servers: {2: $remove, 3: $remove}
  brokers:
  - {id: 1004, host: node1, port: 9092}
  - {id: 1005, host: node2, port: 9092}
  quorum: {observers: $remove}
  topics:
  - name: orders
    partitions:
    - id: 0
      replicas: [1001, 1002]
      isr: [1001]
      offline: [1001, 1002]
    - id: 2
      replicas: [1003, 1002]
      isr: [1003]
      offline: [1003, 1002]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_OFFLINE_PARTITIONS:
    severity: critical
    objects: [orders-0, orders-2]
    causes: [kafka.broker.replaced]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [orders-0, orders-2]
    causes: [kafka.broker.replaced]
