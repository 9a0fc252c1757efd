description: All brokers run the new version with the old inter-broker protocol.
source: https://github.com/strimzi/strimzi-kafka-operator/pull/9420
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    0: {by_zookeeper: true, release: '2.8'}
    1: {by_zookeeper: true, release: '2.8'}
    2: {by_zookeeper: true, release: '2.8'}
  brokers: {3: $remove}
  topics: []
  broker_configs:
    '1': {inter.broker.protocol.version: 2.3-IV1}
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [inter.broker.protocol.version]
    causes: [kafka.upgrade.protocol_not_raised]
