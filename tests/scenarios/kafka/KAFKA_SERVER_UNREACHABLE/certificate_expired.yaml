description: A broker's certificate has expired.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/8878
state: healthy
changes:
  cluster_id: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers:
  - {name: prod/kafka/node1, error: 'the server''s certificate is not accepted: certificate has expired', error_code: UNREACHABLE}
  brokers: {3: $remove}
  quorum: {observers: $remove}
  topics:
    0:
      partitions: {1: $remove}
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node1]
    causes: [kafka.server.certificate_expired]
