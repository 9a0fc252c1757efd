description: One broker has offline replicas on a failed disk.
source: https://github.com/strimzi/strimzi-kafka-operator/pull/12725
state: healthy
changes:
  cluster_id: $remove
  expected: {3: $remove}
  servers: {3: $remove}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions:
        0:
          isr: [1, 3]
          offline: [2]
        1:
          leader: 2
          replicas: [2, 3, 1]
          isr: [2, 3, 1]
checks:
  KAFKA_AT_MIN_ISR:
    severity: warning
    objects: [t-0]
    causes: [kafka.min_isr.broker_out_of_sync]
