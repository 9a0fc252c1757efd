description: The leader still lists an unregistered broker as an observer.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  brokers: {3: $remove}
  quorum:
    observers:
      0: {lag_ms: 60000}
checks:
  KAFKA_VOTER_LAG:
    severity: ok
    objects: []
    causes: []
