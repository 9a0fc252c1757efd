description: The difference may be ephemeral, so no resync is advised.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:17.799110Z'
  expected:
    0: {client_port: 43551}
    1: {client_port: 44195}
    2: {client_port: 40211}
  servers:
    0: {znodes: 5012}
    1: {znodes: 5013}
    2: {znodes: 5013}
checks:
  ZK_DATA_DIFFERS:
    severity: warning
    objects: [node1]
    causes: [zk.data_differs]
