description: The last server is read-only.
source: https://github.com/apache/pulsar/issues/16489
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:29.162840Z'
  unread: {servers/node2: 'the server is not serving requests: it has no quorum (127.0.0.1:38637)', servers/node3: 'the
      server is not serving requests: it has no quorum (127.0.0.1:39755)'}
  expected:
    0: {client_port: 40537}
    1: {client_port: 38637}
    2: {client_port: 39755}
  servers:
  - name: meta/zk/node1
    serving: true
    closed: [admin]
    mode: read-only
    read_only: true
    version: 3.8.4
    myid: 1
    zxid: '0x300000007'
    members:
    - {id: 1, address: 'node1:2888:3888', client: '0.0.0.0:2181'}
    - {id: 2, address: 'node2:2888:3888', client: '0.0.0.0:2181'}
    - {id: 3, address: 'node3:2888:3888', client: '0.0.0.0:2181'}
    config_version: '0'
    weighted: false
    requests_received: 5000
    outstanding_requests: 0
    connections: 9
    latency_avg_ms: 0.4
    latency_max_ms: 12.0
    open_files: 70
    max_open_files: 65536
    znodes: 500
    watches: 30
    data_size_bytes: 90000
  - {name: meta/zk/node2, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:38637)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:38637)'}
  - {name: meta/zk/node3, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:39755)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:39755)'}
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.not_joining]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.not_joining]
