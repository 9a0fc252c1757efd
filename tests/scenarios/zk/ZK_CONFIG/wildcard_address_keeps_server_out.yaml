description: A wildcard address keeps a server out.
source: https://github.com/31z4/zookeeper-docker/issues/83
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:24.968307Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:33243)'}
  expected:
    0: {client_port: 33243}
    1: {client_port: 34207}
    2: {client_port: 35041}
  servers:
    0:
      closed: $remove
      mode: $remove
      read_only: $remove
      version: $remove
      zxid: $remove
      requests_received: $remove
      outstanding_requests: $remove
      connections: $remove
      latency_avg_ms: $remove
      latency_max_ms: $remove
      open_files: $remove
      max_open_files: $remove
      znodes: $remove
      watches: $remove
      data_size_bytes: $remove
      serving: false
      error: 'the server is not serving requests: it has no quorum (127.0.0.1:33243)'
      error_code: ZK_NOT_SERVING
      words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:33243)'
      members:
        0: {address: '0.0.0.0:2888:3888'}
    1:
      version: 3.5.6
      members:
        1: {address: '0.0.0.0:2888:3888'}
    2:
      version: 3.5.6
      members:
        2: {address: '0.0.0.0:2888:3888'}
      synced_followers: 1
checks:
  ZK_CONFIG:
    severity: critical
    objects: [node1, node2]
    causes: [zk.config.wildcard_address]
gate:
  meta/zk/node1: [wait, ZK_RECOVERING]
  meta/zk/node2: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
  meta/zk/node3: [wait, ZK_QUORUM]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_ELECTION_PORT, ZK_QUORUM, ZK_RECOVERING]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
