description: Two servers share an ID.
source: https://github.com/deric/puppet-zookeeper/issues/127
state: healthy
changes:
  taken_at: '2027-01-10T02:37:34.827392Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:39833)', servers/node2: 'the
      server is not serving requests: it has no quorum (127.0.0.1:38677)', servers/node3: 'the server is not serving requests:
      it has no quorum (127.0.0.1:41451)'}
  expected:
    0: {client_port: 39833}
    1: {client_port: 38677}
    2: {client_port: 41451}
  servers:
  - name: meta/zk/node1
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:39833)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:39833)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
  - name: meta/zk/node2
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:38677)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:38677)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
  - name: meta/zk/node3
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:41451)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:41451)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
  files:
    0:
      name: meta/zk/node2
      log: ['java.net.BindException: Cannot assign requested address']
checks:
  ZK_CONFIG:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.duplicate_id]
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.duplicate_id]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.duplicate_id]
  ZK_SERVER_LOG:
    severity: critical
    objects: [node2]
    causes: [zk.config.duplicate_id]
