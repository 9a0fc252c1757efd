description: The process has no client port.
source: https://github.com/31z4/zookeeper-docker/issues/72
state: healthy
changes:
  taken_at: '2027-01-10T02:37:30.540675Z'
  unread: {servers/node1: 'connection refused: nothing listens there (127.0.0.1:38829)', servers/node2: 'connection refused:
      nothing listens there (127.0.0.1:48419)', servers/node3: 'connection refused: nothing listens there (127.0.0.1:40189)'}
  expected:
    0: {client_port: 38829}
    1: {client_port: 48419}
    2: {client_port: 40189}
  servers:
  - {name: meta/zk/node1, serving: false, error: 'connection refused: nothing listens there (127.0.0.1:38829)', error_code: ZK_REFUSED,
    words_error: 'connection refused: nothing listens there (127.0.0.1:38829)'}
  - {name: meta/zk/node2, serving: false, error: 'connection refused: nothing listens there (127.0.0.1:48419)', error_code: ZK_REFUSED,
    words_error: 'connection refused: nothing listens there (127.0.0.1:48419)'}
  - {name: meta/zk/node3, serving: false, error: 'connection refused: nothing listens there (127.0.0.1:40189)', error_code: ZK_REFUSED,
    words_error: 'connection refused: nothing listens there (127.0.0.1:40189)'}
  files:
  - name: meta/zk/node1
    uptime_s: 900.0
    log: []
  - name: meta/zk/node2
    uptime_s: 900.0
    log: []
  - name: meta/zk/node3
    uptime_s: 900.0
    log: []
checks:
  ZK_QUORUM:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.server.client_port_closed]
