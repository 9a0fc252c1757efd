description: Two voters have not elected a leader.
source: https://github.com/pravega/pravega/issues/3875
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:16.085155Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:37779)', servers/node2: 'the
      server is not serving requests: it has no quorum (127.0.0.1:41673)'}
  expected:
    2: $remove
    0: {client_port: 37779}
    1: {client_port: 41673}
  servers:
  - name: meta/zk/node1
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:37779)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:37779)'
    myid: 1
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
  - name: meta/zk/node2
    serving: false
    error: 'the server is not serving requests: it has no quorum (127.0.0.1:41673)'
    error_code: ZK_NOT_SERVING
    words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:41673)'
    myid: 2
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2]
    causes: [zk.server.not_joining, zk.server.restart_all, zk.quorum.two_voters]
