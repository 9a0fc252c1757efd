description: All replicas of some partitions are in one rack.
state: healthy
changes:
  expected:
    0: {rack: a}
    1: {rack: a}
    2: {rack: b}
    3: {rack: b}
  brokers:
    0: {rack: a}
    1: {rack: a}
    2: {rack: b}
    3: {rack: b}
  topics:
    0:
      name: orders
      partitions:
        0:
          replicas: [1, 2]
          isr: [1, 2]
        1:
          leader: 1
          replicas: [1, 3]
          isr: [1, 3]
        2:
          id: 2
          leader: 3
          replicas: [3, 4]
          isr: [3, 4]
        3:
          id: 3
          leader: 1
          replicas: [1]
          isr: [1]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_ONE_RACK:
    severity: warning
    objects: [orders]
    causes: [kafka.one_rack]
