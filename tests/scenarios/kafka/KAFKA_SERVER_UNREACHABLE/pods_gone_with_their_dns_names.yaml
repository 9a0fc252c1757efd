description: Deleted pods no longer resolve in DNS.
source: https://github.com/kudobuilder/operators/issues/303
state: healthy
changes:
  cluster_id: $remove
  brokers: $remove
  quorum: $remove
  topics: $remove
  topic_configs: $remove
  reassignments: $remove
  taken_at: '2027-01-10T02:34:17.706062Z'
  unread: {broker_configs: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    brokers: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    cluster_id: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    group_samples: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    groups: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    largest_logs: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    log_dirs: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    quorum: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    reassignment_samples: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    reassignments: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    terms: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    topic_configs: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    topics: 'no broker could be asked: Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)'}
  expected:
  - {name: asked/kafka/asked, host: asked, address: pod-0.hs.prod.svc.nowhere.invalid}
  servers:
  - {name: asked/kafka/asked, error: 'Kubernetes has no ready pod of that name (asked/kafka/asked at pod-0.hs.prod.svc.nowhere.invalid:9092)',
    error_code: UNREACHABLE}
  backups: {}
checks:
  KAFKA_SERVER_UNREACHABLE:
    severity: critical
    objects: [asked/kafka/asked]
    causes: [kafka.server.unreachable]
