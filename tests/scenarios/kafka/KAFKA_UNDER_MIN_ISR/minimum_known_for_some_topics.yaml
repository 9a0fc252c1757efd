description: Only some topics have a known minimum.
source: https://github.com/edenhill/kcat/issues/184
state: healthy
changes:
  expected:
    4: {name: prod/kafka/node5, host: node5, node_id: 5}
    5: {name: prod/kafka/node6, host: node6, node_id: 6}
  servers:
    0: {release: '3.6'}
    1: {release: '3.6'}
    2: {release: '3.6'}
    3: {release: '3.6'}
    4: {name: prod/kafka/node5, release: '3.6'}
    5: {name: prod/kafka/node6, release: '3.6'}
  brokers:
    4: {id: 5}
    5: {id: 6}
  quorum:
    observers:
      1: {id: 5, lag: 0, lag_ms: 100}
      2: {id: 6, lag: 0, lag_ms: 100}
  topics:
    0:
      name: test-str-01
      partitions:
        0:
          leader: 3
          replicas: [3]
          isr: [3]
        1:
          leader: 5
          replicas: [5]
          isr: [5]
  topic_configs:
    t: $remove
    test-str-01: {min.insync.replicas: '2'}
checks:
  KAFKA_UNDER_MIN_ISR:
    severity: critical
    objects: [test-str-01-0, test-str-01-1]
    causes: [kafka.min_isr.above_factor]
