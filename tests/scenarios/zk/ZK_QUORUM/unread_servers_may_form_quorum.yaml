description: Unread servers may form a quorum.
state: healthy
changes:
  taken_at: '2027-01-10T02:34:25.476869Z'
  unread: {servers/node1: 'connection refused: nothing listens there (127.0.0.1:45813)', servers/node2: 'the words srvr,
      mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:41743)', servers/node3: 'the
      words srvr, mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:40159)'}
  expected:
    0: {client_port: 45813}
    1: {client_port: 41743}
    2: {client_port: 40159}
  servers:
  - {name: meta/zk/node1, serving: false, error: 'connection refused: nothing listens there (127.0.0.1:45813)', error_code: ZK_REFUSED,
    words_error: 'connection refused: nothing listens there (127.0.0.1:45813)'}
  - {name: meta/zk/node2, error: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist
      (127.0.0.1:41743)', error_code: ZK_WORD_NOT_WHITELISTED, words_error: 'the words srvr, mntr, conf, isro are not
      executed because they are not in the whitelist (127.0.0.1:41743)'}
  - {name: meta/zk/node3, error: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist
      (127.0.0.1:40159)', error_code: ZK_WORD_NOT_WHITELISTED, words_error: 'the words srvr, mntr, conf, isro are not
      executed because they are not in the whitelist (127.0.0.1:40159)'}
  files:
    0:
      log: ['ERROR Unable to load database on disk java.io.IOException: CRC check failed']
checks:
  ZK_QUORUM:
    severity: unknown
    objects: [node1, node2, node3]
    causes: [zk.data_corrupt]
