description: All clients use one server.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:17.107251Z'
  expected:
    0: {client_port: 36981}
    1: {client_port: 40669}
    2: {client_port: 42137}
  servers:
    0: {connections: 1, latency_max_ms: 900.0}
    1: {connections: 1, latency_max_ms: 900.0}
    2: {connections: 60, latency_avg_ms: 140.0, latency_max_ms: 900.0}
checks:
  ZK_LATENCY:
    severity: warning
    objects: [node3]
    causes: [zk.load.client_skew]
