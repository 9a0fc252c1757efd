description: The brokers require a client certificate, so their health is unknown.
source: https://github.com/dpkp/kafka-python/issues/2052
state: healthy
changes:
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  taken_at: '2027-01-10T02:34:29.201746Z'
  unread: {broker_configs: 'no broker could be asked: the server wants a client certificate that it trusts (tlsv13 alert
      certificate required) (asked/kafka/asked at 127.0.0.1:37661)', brokers: 'no broker could be asked: the server wants
      a client certificate that it trusts (tlsv13 alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)',
    cluster_id: 'no broker could be asked: the server wants a client certificate that it trusts (tlsv13 alert certificate
      required) (asked/kafka/asked at 127.0.0.1:37661)', group_samples: 'no broker could be asked: the server wants a
      client certificate that it trusts (tlsv13 alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)', groups: 'no
      broker could be asked: the server wants a client certificate that it trusts (tlsv13 alert certificate required)
      (asked/kafka/asked at 127.0.0.1:37661)', largest_logs: 'no broker could be asked: the server wants a client certificate
      that it trusts (tlsv13 alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)', log_dirs: 'no broker
      could be asked: the server wants a client certificate that it trusts (tlsv13 alert certificate required) (asked/kafka/asked
      at 127.0.0.1:37661)', quorum: 'no broker could be asked: the server wants a client certificate that it trusts (tlsv13
      alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)', reassignment_samples: 'no broker could be asked:
      the server wants a client certificate that it trusts (tlsv13 alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)',
    reassignments: 'no broker could be asked: the server wants a client certificate that it trusts (tlsv13 alert certificate
      required) (asked/kafka/asked at 127.0.0.1:37661)', terms: 'no broker could be asked: the server wants a client certificate
      that it trusts (tlsv13 alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)', topic_configs: 'no broker
      could be asked: the server wants a client certificate that it trusts (tlsv13 alert certificate required) (asked/kafka/asked
      at 127.0.0.1:37661)', topics: 'no broker could be asked: the server wants a client certificate that it trusts (tlsv13
      alert certificate required) (asked/kafka/asked at 127.0.0.1:37661)'}
  expected:
  - {name: asked/kafka/asked, host: asked, address: 127.0.0.1, port: 37661}
  servers:
  - {name: asked/kafka/asked, error: 'the server wants a client certificate that it trusts (tlsv13 alert certificate required)
      (asked/kafka/asked at 127.0.0.1:37661)', error_code: NOT_AUTHORISED}
  backups: {}
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: unknown
    objects: [asked/kafka/asked]
    causes: [check.query_failed]
