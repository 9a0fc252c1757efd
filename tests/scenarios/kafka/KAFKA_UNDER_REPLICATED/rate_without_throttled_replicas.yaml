description: A rate that no topic refers to slows nothing.
source: https://github.com/DataDog/kafka-kit/issues/313
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      name: o
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3]
  topic_configs:
    t: $remove
    o: {min.insync.replicas: '2'}
  broker_configs:
    '1': {follower.replication.throttled.rate: '10000000'}
    '2': {}
    '3': {}
checks:
  KAFKA_UNDER_REPLICATED:
    severity: warning
    objects: [o-1]
    causes: [kafka.lagging.one_broker]
  KAFKA_THROTTLE_LEFT:
    severity: ok
    objects: []
    causes: []
