description: A removed broker is still registered with the old version.
state: healthy
changes:
  cluster_id: $remove
  quorum: $remove
  topic_configs: $remove
  reassignments: $remove
  expected: {3: $remove}
  servers:
    3: $remove
    0: {metadata_version: 20, metadata_newest: 22}
    1: {metadata_version: 20, metadata_newest: 22}
    2: {metadata_version: 20, metadata_newest: 22}
  brokers:
    3: {id: 5, fenced: true}
  topics:
    0:
      partitions: {1: $remove}
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [metadata.version]
    causes: [kafka.upgrade.stale_registration]
