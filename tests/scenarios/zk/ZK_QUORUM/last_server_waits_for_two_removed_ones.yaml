description: The last server waits for two removed ones.
source: https://github.com/bitnami/charts/issues/4614
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:03.711772Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:41271)'}
  expected:
    1: $remove
    2: $remove
    0: {client_port: 41271}
  servers:
  - name: meta/zk/node1
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:41271)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:41271)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
checks:
  ZK_QUORUM:
    severity: unknown
    objects: [node1, server.2, server.3]
    causes: [zk.quorum.unlisted_voters, zk.quorum.lost_permanently]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1]
    causes: [zk.server.not_joining]
