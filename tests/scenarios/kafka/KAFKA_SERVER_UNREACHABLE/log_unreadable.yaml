description: The log of a starting broker cannot be read.
state: healthy
changes:
  servers:
    0: {error: Connection refused, error_code: UNREACHABLE, refused: true}
  topics: []
  topic_configs: {}
  logs:
  - {name: prod/kafka/node1, error: no route to host}
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node1]
    causes: [kafka.server.starting]
  KAFKA_SERVER_LOG: null
