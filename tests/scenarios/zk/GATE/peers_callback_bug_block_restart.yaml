description: Peers with the callback bug block a restart.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.704997Z'
  expected:
    0: {client_port: 44917}
    1: {client_port: 33917}
    2: {client_port: 41937}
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
      version: 3.5.8
      members:
        2: {address: '0.0.0.0:2888:3888'}
gate:
  meta/zk/node1: [refuse, ZK_ELECTION_PORT]
  meta/zk/node2: [ok]
  meta/zk/node3: [ok]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_QUORUM]
