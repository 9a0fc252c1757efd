description: Most brokers lag at once, although all are up.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/8878
state: healthy
changes:
  cluster_id: $remove
  expected:
    4: {name: prod/kafka/node5, host: node5, node_id: 5}
    5: {name: prod/kafka/node6, host: node6, node_id: 6}
  servers:
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
    4: {id: 5}
    5: {id: 6}
  quorum:
    observers:
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
  topics:
    0:
      partitions:
        0:
          isr: [1]
        1:
          leader: 2
          replicas: [2, 3, 4]
          isr: [2]
        2:
          id: 2
          leader: 3
          replicas: [3, 4, 5]
          isr: [3]
        3:
          id: 3
          leader: 4
          replicas: [4, 5, 6]
          isr: [4]
        4:
          id: 4
          leader: 5
          replicas: [5, 6, 1]
          isr: [5]
        5:
          id: 5
          leader: 6
          replicas: [6, 1, 2]
          isr: [6]
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [t-0, t-1, t-2, t-3, t-4, t-5]
    causes: [kafka.lagging.many_brokers]
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [t-0, t-1, t-2, t-3, t-4, t-5]
    causes: [kafka.lagging.many_brokers]
