description: A large tree keeps a server from joining.
source: https://lists.apache.org/api/plain?thread=59kncpfw9ckrs62ysmz3f53nl9lgh66t
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.770306Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:40607)'}
  expected:
    0: {client_port: 40607}
    1: {client_port: 44531}
    2: {client_port: 33235}
  servers:
    0: {closed: $remove, mode: $remove, read_only: $remove, version: $remove, myid: $remove, zxid: $remove, members: $remove,
      config_version: $remove, weighted: $remove, requests_received: $remove, outstanding_requests: $remove, connections: $remove,
      latency_avg_ms: $remove, latency_max_ms: $remove, open_files: $remove, max_open_files: $remove, znodes: $remove,
      watches: $remove, data_size_bytes: $remove, serving: false, error: 'the server is not serving requests: it has no
        quorum (127.0.0.1:40607)', error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has
        no quorum (127.0.0.1:40607)'}
    1: {znodes: 1900000}
    2: {znodes: 1900000}
checks:
  ZK_QUORUM:
    severity: warning
    objects: [node1]
    causes: [zk.server.not_joining, zk.server.init_limit]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1]
    causes: [zk.server.not_joining, zk.server.init_limit]
  ZK_DATA_SIZE:
    severity: warning
    objects: [node2, node3]
    causes: [zk.data_size]
