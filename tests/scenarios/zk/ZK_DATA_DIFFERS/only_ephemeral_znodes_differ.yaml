description: Only ephemeral znodes differ.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:33:54.396010Z'
  expected:
    0: {client_port: 36647}
    1: {client_port: 42637}
    2: {client_port: 40385}
  servers:
    0: {znodes: 5013, ephemerals: 40}
    1: {znodes: 5013, ephemerals: 40}
    2: {znodes: 5012, ephemerals: 39}
checks:
  ZK_DATA_DIFFERS:
    severity: warning
    objects: [node3]
    causes: [zk.data.ephemerals_differ]
