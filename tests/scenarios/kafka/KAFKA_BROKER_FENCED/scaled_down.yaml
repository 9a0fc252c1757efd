description: A broker that was scaled down is still registered.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/10296
state: healthy
changes:
  expected: {3: $remove}
  servers: {3: $remove}
  brokers:
    3: {id: 1002, fenced: true}
  quorum: {observers: $remove}
  topics:
    0:
      name: orders
      partitions:
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
        2:
          id: 2
          leader: 3
          replicas: [3, 1, 2]
          isr: [3, 1, 2]
  topic_configs:
    t: $remove
    orders: {min.insync.replicas: '2'}
checks:
  KAFKA_BROKER_FENCED:
    severity: warning
    objects: [broker 1002]
    causes: [kafka.broker.stale_registration]
  KAFKA_BROKER_UNKNOWN:
    severity: warning
    objects: [broker 1002]
    causes: [kafka.broker_unknown]
