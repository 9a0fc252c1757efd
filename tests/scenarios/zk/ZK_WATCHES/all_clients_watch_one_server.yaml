description: All clients watch one server.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:17.017199Z'
  expected:
    0: {client_port: 44527}
    1: {client_port: 36861}
    2: {client_port: 41177}
  servers:
    0: {connections: 410, latency_avg_ms: 140.0, latency_max_ms: 900.0, watches: 250000}
    1: {connections: 4, latency_max_ms: 900.0}
    2: {connections: 2, latency_max_ms: 900.0}
checks:
  ZK_WATCHES:
    severity: warning
    objects: [node1]
    causes: [zk.load.client_skew]
