description: Deleted pods no longer resolve.
source: https://github.com/kudobuilder/operators/issues/303
state: healthy_2
changes:
  taken_at: '2027-01-10T02:34:17.902283Z'
  unread: {servers/asked: 'Kubernetes has no ready pod of that name (pod-0.hs.prod.svc.nowhere.invalid:2181)'}
  expected:
  - {name: asked/zk/asked, host: asked, address: pod-0.hs.prod.svc.nowhere.invalid}
  servers:
  - {name: asked/zk/asked, serving: false, error: 'Kubernetes has no ready pod of that name (pod-0.hs.prod.svc.nowhere.invalid:2181)',
    error_code: ZK_NO_POD, admin_error: 'Kubernetes has no ready pod of that name (pod-0.hs.prod.svc.nowhere.invalid:8080)',
    words_error: 'Kubernetes has no ready pod of that name (pod-0.hs.prod.svc.nowhere.invalid:2181)'}
  backups: {}
  snapshot_marks: []
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [asked]
    causes: [zk.server.no_pod]
  ZK_QUORUM:
    severity: critical
    objects: [asked]
    causes: [zk.server.no_pod]
