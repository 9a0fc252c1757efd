description: Version 3.5.6 can lose writes.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:17.987911Z'
  expected:
    0: {client_port: 43215}
    1: {client_port: 45017}
    2: {client_port: 46271}
  servers:
    0: {version: 3.5.6}
    1: {version: 3.5.6}
    2: {version: 3.5.6}
checks:
  ZK_RELEASE:
    severity: warning
    objects: [node1, node2, node3]
    causes: [zk.release]
