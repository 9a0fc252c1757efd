description: Most election ports are closed.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:17.948665Z'
  expected:
    0: {client_port: 44061}
    1: {client_port: 41741}
    2: {client_port: 38831}
  servers:
    0: {version: 3.5.5, election_port: not}
    1: {version: 3.5.5, election_port: not}
    2: {version: 3.5.5, election_port: not}
checks:
  ZK_ELECTION_PORT:
    severity: warning
    objects: [node1, node2, node3]
    causes: [zk.election_port.closed_on_majority]
gate:
  meta/zk/node1: [refuse, ZK_ELECTION_PORT]
  meta/zk/node2: [refuse, ZK_ELECTION_PORT]
  meta/zk/node3: [refuse, ZK_ELECTION_PORT]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
