description: A broker moved to controllers that lack ZooKeeper's metadata.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/9108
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
      roles: [controller]
    4:
      name: prod/kafka/node5
      host: node5
      node_id: 5
      roles: [controller]
    5:
      name: prod/kafka/node6
      host: node6
      node_id: 6
      roles: [controller]
  servers:
    1: {by_zookeeper: true}
    2: {by_zookeeper: true}
    4: {name: prod/kafka/node5}
    5: {name: prod/kafka/node6}
  brokers:
  - {id: 2}
  - {id: 3}
  topics:
    0:
      partitions:
        1: $remove
        0:
          leader: 2
          isr: [2, 3]
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: critical
    objects: [prod/kafka/node1]
    causes: [kafka.upgrade.split_cluster]
  KAFKA_BROKER_MISSING:
    severity: critical
    objects: [prod/kafka/node1]
    causes: [kafka.broker_missing]
