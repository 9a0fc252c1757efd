description: Servers in an election block stops.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:16.132046Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:45955)', servers/node2: 'the
      server is not serving requests: it has no quorum (127.0.0.1:42219)', servers/node3: 'the server is not serving requests:
      it has no quorum (127.0.0.1:42569)'}
  expected:
    0: {client_port: 45955}
    1: {client_port: 42219}
    2: {client_port: 42569}
  servers:
  - name: meta/zk/node1
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:45955)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:45955)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
  - name: meta/zk/node2
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:42219)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:42219)'
    myid: 2
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
  - name: meta/zk/node3
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:42569)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:42569)'
    myid: 3
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.not_joining, zk.server.restart_all]
gate:
  meta/zk/node1: [wait, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
  meta/zk/node2: [wait, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
  meta/zk/node3: [wait, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
