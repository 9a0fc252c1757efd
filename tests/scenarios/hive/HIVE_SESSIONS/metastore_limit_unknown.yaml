description: An estimated thread limit raises no alarm while the metastore responds.
state: healthy
changes:
  servers:
    0: {conf: $remove}
    1: {conf: $remove}
  processes:
  - name: prod/hive/node1/metastore
    pid: 77
    connections: 3000
    clients: {10.0.0.1: 150}
    heap: {uptime_s: 86400.0, gc_s: 100.0, old_max_bytes: 4294967296}
  - name: prod/hive/node2/metastore
    pid: 77
    connections: 150
    clients: {10.0.0.1: 150}
    heap: {uptime_s: 86400.0, gc_s: 100.0, old_max_bytes: 4294967296}
checks:
  HIVE_SESSIONS:
    severity: ok
    objects: []
    causes: [hive.sessions.metastore_many_clients]
