description: A server does not come back during an upgrade.
state: healthy
changes:
  servers:
    0: {release: '3.9'}
    1: {error: connection refused, error_code: UNREACHABLE, refused: true, release: '3.9'}
    2: {release: '4.0'}
    3: {release: '3.9'}
  quorum:
    voters:
      1: {lag_ms: 60000}
  topics: []
  topic_configs: {}
checks:
  KAFKA_UPGRADE_UNFINISHED:
    severity: warning
    objects: [prod/kafka/node1, prod/kafka/node4]
    causes: [kafka.upgrade.server_down]
