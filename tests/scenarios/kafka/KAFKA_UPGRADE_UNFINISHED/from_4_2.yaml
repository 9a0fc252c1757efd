description: The upgrade from Kafka 4.2 is not finalized.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    0: {release: '4.3', metadata_version: 29, metadata_newest: 30}
    1: {release: '4.3', metadata_version: 29, metadata_newest: 30}
    2: {release: '4.3', metadata_version: 29, metadata_newest: 30}
  brokers: {3: $remove}
  topics: []
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [metadata.version]
    causes: [kafka.upgrade.metadata_not_raised]
