description: The upgrade is finalized.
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
    0: {metadata_version: 21, metadata_newest: 21}
    1: {metadata_version: 21, metadata_newest: 21}
    2: {metadata_version: 21, metadata_newest: 21}
  brokers: {3: $remove}
  topics:
    0:
      partitions: {1: $remove}
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: ok
    objects: []
    causes: []
