description: The quorum would need a slow server.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.419666Z'
  expected:
    0: {client_port: 42511}
    1: {client_port: 41713}
    2: {client_port: 46589}
  servers:
    0: {latency_avg_ms: 900.0, latency_max_ms: 20000.0}
checks:
  ZK_LATENCY:
    severity: critical
    objects: [node1]
    causes: [zk.latency]
gate:
  meta/zk/node1: [ok]
  meta/zk/node2: [refuse, ZK_LATENCY]
  meta/zk/node3: [refuse, ZK_LATENCY]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LATENCY, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_LATENCY, ZK_QUORUM]
