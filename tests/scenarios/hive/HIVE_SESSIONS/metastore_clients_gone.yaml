description: Clients have closed most connections whose calls still run.
state: healthy
changes:
  processes:
  - name: prod/hive/node1/metastore
    pid: 77
    connections: 950
    half_closed: 800
    clients: {10.0.0.9: 900}
    heap: {uptime_s: 86400.0, gc_s: 100.0, old_max_bytes: 4294967296}
  - name: prod/hive/node2/metastore
    pid: 77
    connections: 150
    clients: {10.0.0.1: 150}
    heap: {uptime_s: 86400.0, gc_s: 100.0, old_max_bytes: 4294967296}
checks:
  HIVE_SESSIONS:
    severity: critical
    objects: [prod/hive/node1/metastore]
    causes: [hive.sessions.metastore_clients_gone]
