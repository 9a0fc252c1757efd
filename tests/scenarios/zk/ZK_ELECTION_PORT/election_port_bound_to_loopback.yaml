description: The election port is bound to loopback.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:14.967367Z'
  expected:
    0: {address: 10.0.0.1, client_port: 35417}
    1: {address: 10.0.0.2, client_port: 39103}
    2: {address: 10.0.0.3, client_port: 36595}
  servers:
    0: {version: 3.4.13, election_port: to all}
    1: {version: 3.4.13, election_port: to itself}
    2: {version: 3.4.13, election_port: to all}
checks:
  ZK_ELECTION_PORT:
    severity: warning
    objects: [node2]
    causes: [zk.election_port.loopback]
