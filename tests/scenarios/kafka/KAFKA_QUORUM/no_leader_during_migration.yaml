description: The new KRaft controllers have no leader while brokers use ZooKeeper.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/12929
state: healthy
changes:
  expected:
    0: {roles: $remove}
    1: {roles: $remove}
    2: {roles: $remove}
    3:
      name: prod/kafka/node6
      host: node6
      node_id: 6
      roles: [controller]
    4:
      name: prod/kafka/node7
      host: node7
      node_id: 7
      roles: [controller]
    5:
      name: prod/kafka/node8
      host: node8
      node_id: 8
      roles: [controller]
  servers:
    0: {by_zookeeper: true}
    1: {by_zookeeper: true}
    2: {by_zookeeper: true}
    3: {name: prod/kafka/node6}
    4: {name: prod/kafka/node7}
    5: {name: prod/kafka/node8}
  brokers: {3: $remove}
  quorum: {}
  topics:
    0:
      partitions: {1: $remove}
checks:
  KAFKA_QUORUM:
    severity: critical
    objects: [metadata quorum]
    causes: [kafka.quorum.election_fails]
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [prod/kafka/node1, prod/kafka/node2, prod/kafka/node3]
    causes: [kafka.upgrade.migration_unfinished]
