description: All lagging brokers are in one rack.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/8878
state: healthy
changes:
  cluster_id: $remove
  expected:
    0: {rack: west}
    1: {rack: west}
    2: {rack: west}
    3: {rack: east}
    4: {name: prod/kafka/node5, host: node5, node_id: 5, rack: east}
    5: {name: prod/kafka/node6, host: node6, node_id: 6, rack: east}
  servers:
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
    0: {rack: west}
    1: {rack: west}
    2: {rack: west}
    3: {rack: east}
    4: {id: 5, rack: east}
    5: {id: 6, rack: east}
  quorum:
    observers:
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
  topics:
    0:
      partitions:
        0:
          replicas: {2: 4}
          isr: [1, 2]
        1:
          leader: 2
          replicas: [2, 3, 5]
          isr: [2, 3]
        2:
          id: 2
          leader: 3
          replicas: [3, 1, 6]
          isr: [3, 1]
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0, t-1, t-2]
    causes: [kafka.lagging.one_rack]
