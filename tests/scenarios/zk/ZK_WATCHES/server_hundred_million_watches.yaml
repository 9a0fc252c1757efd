description: A server has a hundred million watches.
source: https://github.com/apache/druid/issues/6647
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:29.331487Z'
  expected:
    0: {client_port: 46061}
    1: {client_port: 38605}
    2: {client_port: 45617}
  servers:
    0: {watches: 33000000}
    1: {watches: 33000000}
    2: {watches: 33000000}
checks:
  ZK_WATCHES:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.watches]
