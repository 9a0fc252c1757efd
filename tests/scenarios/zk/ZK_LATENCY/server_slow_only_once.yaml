description: A server was slow only once.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.557906Z'
  expected:
    0: {client_port: 42555}
    1: {client_port: 45177}
    2: {client_port: 38943}
  servers:
    0: {latency_avg_ms: 140.0, latency_max_ms: 20000.0}
checks:
  ZK_LATENCY:
    severity: warning
    objects: [node1]
    causes: [zk.latency]
gate:
  meta/zk/node1: [ok]
  meta/zk/node2: [ok]
  meta/zk/node3: [ok]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_QUORUM]
