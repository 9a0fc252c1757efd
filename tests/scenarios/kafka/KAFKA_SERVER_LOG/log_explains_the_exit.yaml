description: The log of a stopped broker shows why it exited.
state: healthy
changes:
  servers:
    0: {error: Connection refused, error_code: UNREACHABLE, refused: true}
  topics: []
  topic_configs: {}
  logs:
  - name: prod/kafka/node1
    lines: ['[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)', 'kafka.common.InconsistentNodeIdException:
        Configured node.id `1001` doesn''t match stored node.id `1389'' in meta.properties.']
checks:
  KAFKA_SERVER_LOG:
    severity: critical
    objects: [node1]
    causes: [kafka.node_id_mismatch]
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [prod/kafka/node1]
    causes: [kafka.node_id_mismatch]
