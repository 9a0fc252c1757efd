description: Servers swapped their IDs.
source: https://github.com/kubernetes-retired/contrib/issues/2925
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:21.705510Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:33129)', servers/node2: 'the
      server is not serving requests: it has no quorum (127.0.0.1:46209)', servers/node3: 'the server is not serving requests:
      it has no quorum (127.0.0.1:35085)'}
  expected:
    0: {myid: $remove, client_port: 33129}
    1: {myid: $remove, client_port: 46209}
    2: {myid: $remove, client_port: 35085}
  servers:
  - name: meta/zk/node1
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:33129)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:33129)'
    myid: 2
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
  - name: meta/zk/node2
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:46209)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:46209)'
    myid: 3
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
  - name: meta/zk/node3
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:35085)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:35085)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
checks:
  ZK_CONFIG:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.wrong_id]
