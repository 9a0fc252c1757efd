description: A lagging server reports no srvr.
source: https://github.com/TOSIT-IO/tdp-collection/pull/950
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:18.793414Z'
  expected:
    0: {client_port: 42057}
    1: {client_port: 44885}
    2: {client_port: 40523}
  servers:
    0:
      read_only: $remove
      connections: $remove
      latency_max_ms: $remove
      words_error: the words srvr, isro are not executed because they are not in the whitelist (127.0.0.1:42057)
      closed: {1: words}
      session: true
      zxid: '0x300020000'
    1:
      read_only: $remove
      connections: $remove
      latency_max_ms: $remove
      words_error: the words srvr, isro are not executed because they are not in the whitelist (127.0.0.1:44885)
      closed: {1: words}
      session: true
      zxid: '0x30000ee90'
    2:
      read_only: $remove
      connections: $remove
      latency_max_ms: $remove
      words_error: the words srvr, isro are not executed because they are not in the whitelist (127.0.0.1:40523)
      closed: {1: words}
      session: true
      zxid: '0x300020000'
gate:
  meta/zk/node1: [wait, ZK_QUORUM]
  meta/zk/node2: [wait, ZK_LAGGING]
  meta/zk/node3: [wait, ZK_QUORUM]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LAGGING, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_LAGGING, ZK_QUORUM]
