description: One broker has no rack.
state: healthy
changes:
  expected:
    0: {rack: a}
    1: {rack: a}
    2: {rack: b}
  brokers:
    0: {rack: a}
    1: {rack: a}
    2: {rack: b}
  topics:
  - name: orders
    partitions:
    - id: 0
      leader: 1
      replicas: [1, 3]
      isr: [1, 3]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_RACK_MISSING:
    severity: warning
    objects: [prod/kafka/node4]
    causes: [kafka.rack_missing]
