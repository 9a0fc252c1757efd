description: The only server serves nobody.
source: https://github.com/strimzi/strimzi-kafka-operator/issues/10179
state: healthy
changes:
  taken_at: '2027-01-10T02:37:16.747283Z'
  unread: {servers/node1: 'the server is not serving requests: it has no quorum (127.0.0.1:33571)'}
  expected:
    1: $remove
    2: $remove
    0: {client_port: 33571}
  servers:
  - {name: meta/zk/node1, serving: false, error: 'the server is not serving requests: it has no quorum (127.0.0.1:33571)',
    error_code: ZK_NOT_SERVING, words_error: 'the server is not serving requests: it has no quorum (127.0.0.1:33571)'}
  files:
  - name: meta/zk/node1
    election_port: not
    log: ['ERROR Couldn''t bind to zk-0/<unresolved>:2888', 'java.net.SocketException: Unresolved address', 'ERROR Couldn''t
        bind to zk-0/<unresolved>:2888', 'java.net.SocketException: Unresolved address', 'ERROR Couldn''t bind to zk-0/<unresolved>:2888',
      'java.net.SocketException: Unresolved address']
gate:
  meta/zk/node1: [refuse, ZK_LEADER, ZK_QUORUM, ZK_RECOVERING]
