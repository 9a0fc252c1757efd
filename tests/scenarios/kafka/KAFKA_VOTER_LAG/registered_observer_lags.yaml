description: A registered broker lags in the metadata log.
state: healthy
changes:
  servers: $remove
  cluster_id: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  quorum:
    observers:
      0: {lag_ms: 60000}
checks:
  KAFKA_VOTER_LAG:
    severity: warning
    objects: [observer 4 (node4)]
    causes: [kafka.voter_lag]
