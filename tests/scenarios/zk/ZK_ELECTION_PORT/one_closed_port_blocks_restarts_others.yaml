description: One closed port blocks restarts of the others.
source: https://besthub.dev/articles/recovering-a-zookeeper-cluster-with-codis-diagnosis-testing-and-migration-strategies-f2d9ee4ed2b9
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:14.817776Z'
  expected:
    0: {client_port: 43835}
    1: {client_port: 38847}
    2: {client_port: 45641}
  servers:
    0: {version: 3.4.13, election_port: to all}
    1: {version: 3.4.13, election_port: not}
    2: {version: 3.4.13, election_port: to all}
checks:
  ZK_ELECTION_PORT:
    severity: warning
    objects: [node2]
    causes: [zk.election_port.closed]
gate:
  meta/zk/node1: [refuse, ZK_ELECTION_PORT]
  meta/zk/node2: [ok]
  meta/zk/node3: [refuse, ZK_ELECTION_PORT]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_ELECTION_PORT, ZK_QUORUM]
