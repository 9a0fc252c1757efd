description: ZooKeeper still names a controller that does nothing.
source: https://issues.apache.org/jira/browse/KAFKA-16101
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  brokers: {3: $remove}
  quorum: {leader_id: $remove, voters: $remove, observers: $remove, epoch: $remove, high_watermark: $remove, by_zookeeper: true}
checks:
  KAFKA_QUORUM:
    severity: critical
    objects: [controller]
    causes: [kafka.quorum.no_zookeeper_controller]
