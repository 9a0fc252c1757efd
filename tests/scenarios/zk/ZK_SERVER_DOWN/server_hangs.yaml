description: A server hangs.
source: https://github.com/apache/zookeeper/pull/83
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:10.800487Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:39993)', servers/node2: 'accepts
      connections, but did not answer the word srvr within 3 s (127.0.0.1:34131)', servers/node3: 'the server is not serving
      requests: it has no quorum (127.0.0.1:46471)'}
  expected:
    0: {client_port: 39993}
    1: {client_port: 34131}
    2: {client_port: 46471}
  servers:
  - {name: meta/zk/node1, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:39993)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:39993)'}
  - {name: meta/zk/node2, serving: false, error: 'accepts connections, but did not answer the word srvr within 3 s (127.0.0.1:34131)',
    error_code: ZK_SILENT, words_error: 'accepts connections, but did not answer the word srvr within 3 s (127.0.0.1:34131)'}
  - {name: meta/zk/node3, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:46471)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:46471)'}
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.hung]
