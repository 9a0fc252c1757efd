description: Several servers stop responding together.
source: https://issues.apache.org/jira/browse/ZOOKEEPER-801
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:03.098369Z'
  unread: {servers/node1: 'connection refused: nothing listens there (127.0.0.1:50505)', servers/node2: 'connection refused:
      nothing listens there (127.0.0.1:36021)', servers/node3: 'connection refused: nothing listens there (127.0.0.1:41819)'}
  expected:
    0: {client_port: 50505}
    1: {client_port: 36021}
    2: {client_port: 41819}
  servers:
  - {name: meta/zk/node1, serving: false, error: no answer, error_code: ZK_SILENT}
  - {name: meta/zk/node2, serving: false, error: no answer, error_code: ZK_SILENT}
  - {name: meta/zk/node3, serving: false, error: no answer, error_code: ZK_SILENT}
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.overloaded]
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.overloaded, zk.quorum.lost_permanently]
