description: All clients queue on one server.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:17.071869Z'
  expected:
    0: {client_port: 34129}
    1: {client_port: 33551}
    2: {client_port: 46587}
  servers:
    0: {connections: 0, latency_max_ms: 900.0}
    1: {outstanding_requests: 300, connections: 90, latency_avg_ms: 140.0, latency_max_ms: 900.0}
    2: {connections: 1, latency_max_ms: 900.0}
checks:
  ZK_OUTSTANDING_REQUESTS:
    severity: warning
    objects: [node2]
    causes: [zk.load.client_skew]
