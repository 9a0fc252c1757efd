description: An upgrade from 3.4 finds no snapshot.
state: healthy
changes:
  taken_at: '2027-01-10T02:37:03.160154Z'
  unread: {servers/node1: 'connection refused: nothing listens there (127.0.0.1:53777)'}
  expected:
    1: $remove
    2: $remove
    0: {client_port: 53777}
  servers:
  - {name: meta/zk/node1, serving: false, error: 'connection refused: nothing listens there (127.0.0.1:53777)', error_code: ZK_REFUSED,
    words_error: 'connection refused: nothing listens there (127.0.0.1:53777)'}
  files:
    0:
      log: ['java.io.IOException: No snapshot found, but there are log entries.']
checks:
  ZK_SERVER_LOG:
    severity: critical
    objects: [node1]
    causes: [zk.snapshot_missing]
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1]
    causes: [zk.snapshot_missing]
