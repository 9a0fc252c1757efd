description: Some brokers still use ZooKeeper.
source: https://github.com/bitnami/containers/issues/54066
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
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
    1: {by_zookeeper: true}
    2: {by_zookeeper: true}
    3: {name: prod/kafka/node6}
    4: {name: prod/kafka/node7}
    5: {name: prod/kafka/node8}
  brokers: {3: $remove}
  topics:
    0:
      partitions: {1: $remove}
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [prod/kafka/node2, prod/kafka/node3]
    causes: [kafka.upgrade.migration_unfinished]
