description: One election port is closed.
state: healthy
changes:
  taken_at: '2027-01-10T02:37:15.012176Z'
  expected:
    0: {client_port: 45067}
    1: {client_port: 40149}
    2: {client_port: 40121}
  files:
  - {name: meta/zk/node1, election_port: not}
  - {name: meta/zk/node2, election_port: to all}
  - {name: meta/zk/node3, election_port: to all}
checks:
  ZK_ELECTION_PORT:
    severity: warning
    objects: [node1]
    causes: [zk.election_port.closed]
