description: A server with data is joining an empty leader.
source: https://github.com/bitnami/charts/issues/32542
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:34.050265Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:39687)'}
  expected:
    0: {client_port: 39687}
    1: {client_port: 45451}
    2: {client_port: 41379}
  servers:
    0: {closed: $remove, mode: $remove, read_only: $remove, version: $remove, myid: $remove, zxid: $remove, members: $remove,
      config_version: $remove, weighted: $remove, requests_received: $remove, outstanding_requests: $remove, connections: $remove,
      latency_avg_ms: $remove, latency_max_ms: $remove, open_files: $remove, max_open_files: $remove, znodes: $remove,
      watches: $remove, data_size_bytes: $remove, serving: false, error: 'the server is not serving requests: it has no
        quorum (127.0.0.1:39687)', error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has
        no quorum (127.0.0.1:39687)'}
    1: {synced_followers: 1, znodes: 5}
    2: {synced_followers: 1, znodes: 5}
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1]
    causes: [zk.server.empty_leader, zk.server.not_joining]
  ZK_QUORUM:
    severity: warning
    objects: [node1]
    causes: [zk.server.empty_leader, zk.server.not_joining]
