description: Connections were refused for unknown clients.
source: https://github.com/4paradigm/OpenMLDB/issues/3219
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:34:26.728469Z'
  expected:
    0: {client_port: 44967}
    1: {client_port: 45557}
    2: {client_port: 42013}
  servers:
    0: {connections: 60, connections_refused: 0, connections_limit: 60}
    1: {connections: 60, connections_refused: 70, connections_limit: 60}
    2: {connections: 60, connections_refused: 0, connections_limit: 60}
checks:
  ZK_CLIENT_CONNECTIONS:
    severity: ok
    objects: []
    causes: [zk.load.connections_refused]
