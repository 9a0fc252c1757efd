description: Servers wait for voters of an old file.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:14.277210Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:37943)', servers/node2: 'the
      server is not serving requests: it has no quorum (127.0.0.1:41441)', servers/node3: 'the server is not serving requests:
      it has no quorum (127.0.0.1:45569)'}
  expected:
    0: {client_port: 37943}
    1: {client_port: 41441}
    2: {client_port: 45569}
  servers:
  - name: meta/zk/node1
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:37943)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:37943)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
  - {name: meta/zk/node2, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:41441)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:41441)',
    myid: 2, changed_file: /conf/zoo.cfg}
  - {name: meta/zk/node3, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:45569)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:45569)',
    myid: 3, changed_file: /conf/zoo.cfg}
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.restart_pending]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.restart_pending]
