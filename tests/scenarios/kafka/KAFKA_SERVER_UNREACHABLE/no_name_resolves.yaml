description: No server name resolves, so the servers' health is unknown.
source: https://github.com/kudobuilder/operators/issues/303
state: healthy
changes:
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  taken_at: '2027-01-10T02:34:17.846939Z'
  unread: {broker_configs: 'no broker could be asked: the name does not resolve: Name or service not known (asked/kafka/asked
      at pod-0.hs.prod.svc.nowhere.invalid:9092)', brokers: 'no broker could be asked: the name does not resolve: Name
      or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)', cluster_id: 'no broker could
      be asked: the name does not resolve: Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    group_samples: 'no broker could be asked: the name does not resolve: Name or service not known (asked/kafka/asked
      at pod-0.hs.prod.svc.nowhere.invalid:9092)', groups: 'no broker could be asked: the name does not resolve: Name
      or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)', largest_logs: 'no broker could
      be asked: the name does not resolve: Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    log_dirs: 'no broker could be asked: the name does not resolve: Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    quorum: 'no broker could be asked: the name does not resolve: Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    reassignment_samples: 'no broker could be asked: the name does not resolve: Name or service not known (asked/kafka/asked
      at pod-0.hs.prod.svc.nowhere.invalid:9092)', reassignments: 'no broker could be asked: the name does not resolve:
      Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)', terms: 'no broker could
      be asked: the name does not resolve: Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    topic_configs: 'no broker could be asked: the name does not resolve: Name or service not known (asked/kafka/asked
      at pod-0.hs.prod.svc.nowhere.invalid:9092)', topics: 'no broker could be asked: the name does not resolve: Name
      or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)'}
  expected:
  - {name: asked/kafka/asked, host: asked, address: pod-0.hs.prod.svc.nowhere.invalid}
  servers:
  - {name: asked/kafka/asked, error: 'the name does not resolve: Name or service not known (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    error_code: NO_NAME}
  backups: {}
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: unknown
    objects: [asked/kafka/asked]
    causes: [check.query_failed]
