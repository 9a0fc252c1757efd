description: A serving voter lists itself as wildcard.
source: https://github.com/apache/zookeeper/pull/1256
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.590918Z'
  expected:
    0: {client_port: 45713}
    1: {client_port: 39897}
    2: {client_port: 42197}
  servers:
    0:
      version: 3.5.7
      members:
        0: {address: '0.0.0.0:2888:3888'}
    1:
      version: 3.5.7
      members:
        1: {address: '0.0.0.0:2888:3888'}
    2:
      version: 3.5.7
      members:
        2: {address: '0.0.0.0:2888:3888'}
checks:
  ZK_CONFIG:
    severity: warning
    objects: [node1, node2]
    causes: [zk.config.wildcard_address]
gate:
  meta/zk/node1: [refuse, ZK_ELECTION_PORT]
  meta/zk/node2: [refuse, ZK_ELECTION_PORT]
  meta/zk/node3: [ok]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
