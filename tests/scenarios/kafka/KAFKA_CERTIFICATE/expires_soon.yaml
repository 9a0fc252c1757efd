description: A certificate expires soon.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/8878
state: healthy
changes:
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    0: {certificate_from: '2025-11-30T00:00:00Z', certificate_until: '2026-11-30T00:00:00Z'}
    1: {certificate_from: '2025-11-30T00:00:00Z', certificate_until: '2026-11-30T00:00:00Z'}
    2: {certificate_from: '2025-11-30T00:00:00Z', certificate_until: '2026-11-30T00:00:00Z'}
checks:
  KAFKA_CERTIFICATE:
    severity: warning
    objects: [prod/kafka/node1, prod/kafka/node2, prod/kafka/node3]
    causes: [kafka.certificate]
