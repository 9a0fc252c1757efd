description: The brokers' CA is not trusted, so their health is unknown.
state: healthy
changes:
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  taken_at: '2027-01-10T02:34:33.498956Z'
  unread: {broker_configs: 'no broker could be asked: the server''s certificate is not accepted: unable to get local issuer
      certificate (asked/kafka/asked at 127.0.0.1:32879)', brokers: 'no broker could be asked: the server''s certificate
      is not accepted: unable to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)', cluster_id: 'no
      broker could be asked: the server''s certificate is not accepted: unable to get local issuer certificate (asked/kafka/asked
      at 127.0.0.1:32879)', group_samples: 'no broker could be asked: the server''s certificate is not accepted: unable
      to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)', groups: 'no broker could be asked: the
      server''s certificate is not accepted: unable to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)',
    largest_logs: 'no broker could be asked: the server''s certificate is not accepted: unable to get local issuer certificate
      (asked/kafka/asked at 127.0.0.1:32879)', log_dirs: 'no broker could be asked: the server''s certificate is not accepted:
      unable to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)', quorum: 'no broker could be asked:
      the server''s certificate is not accepted: unable to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)',
    reassignment_samples: 'no broker could be asked: the server''s certificate is not accepted: unable to get local issuer
      certificate (asked/kafka/asked at 127.0.0.1:32879)', reassignments: 'no broker could be asked: the server''s certificate
      is not accepted: unable to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)', terms: 'no broker
      could be asked: the server''s certificate is not accepted: unable to get local issuer certificate (asked/kafka/asked
      at 127.0.0.1:32879)', topic_configs: 'no broker could be asked: the server''s certificate is not accepted: unable
      to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)', topics: 'no broker could be asked: the
      server''s certificate is not accepted: unable to get local issuer certificate (asked/kafka/asked at 127.0.0.1:32879)'}
  expected:
  - {name: asked/kafka/asked, host: asked, address: 127.0.0.1, port: 32879}
  servers:
  - {name: asked/kafka/asked, error: 'the server''s certificate is not accepted: unable to get local issuer certificate
      (asked/kafka/asked at 127.0.0.1:32879)', error_code: TLS_NOT_AGREED}
  backups: {}
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: unknown
    objects: [asked/kafka/asked]
    causes: [check.query_failed]
