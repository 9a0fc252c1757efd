description: No four-letter command is whitelisted.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:34:29.802251Z'
  unread: {servers/node1: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:37251)',
    servers/node2: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:37045)',
    servers/node3: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:43591)'}
  expected:
    0: {client_port: 37251}
    1: {client_port: 37045}
    2: {client_port: 43591}
  servers:
  - {name: meta/zk/node1, error: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist
      (127.0.0.1:37251)', error_code: ZK_WORD_NOT_WHITELISTED, words_error: 'the words srvr, mntr, conf, isro are not
      executed because they are not in the whitelist (127.0.0.1:37251)'}
  - {name: meta/zk/node2, error: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist
      (127.0.0.1:37045)', error_code: ZK_WORD_NOT_WHITELISTED, words_error: 'the words srvr, mntr, conf, isro are not
      executed because they are not in the whitelist (127.0.0.1:37045)'}
  - {name: meta/zk/node3, error: 'the words srvr, mntr, conf, isro are not executed because they are not in the whitelist
      (127.0.0.1:43591)', error_code: ZK_WORD_NOT_WHITELISTED, words_error: 'the words srvr, mntr, conf, isro are not
      executed because they are not in the whitelist (127.0.0.1:43591)'}
checks:
  ZK_SERVER_DOWN:
    severity: unknown
    objects: [node1, node2, node3]
    causes: [zk.interfaces.not_whitelisted]
  ZK_INTERFACES:
    severity: unknown
    objects: [node1, node2, node3]
    causes: [zk.interfaces.not_whitelisted]
