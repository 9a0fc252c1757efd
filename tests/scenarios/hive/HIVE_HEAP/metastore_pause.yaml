description: One long pause of a metastore is only a notice.
state: healthy
changes:
  processes:
  - name: prod/hive/node1/metastore
    pid: 77
    connections: 150
    clients: {10.0.0.1: 150}
    heap: {uptime_s: 86400.0, gc_s: 100.0, old_max_bytes: 4294967296, last_full_s: 25.0, since_full_s: 120.0}
  - name: prod/hive/node2/metastore
    pid: 77
    connections: 150
    clients: {10.0.0.1: 150}
    heap: {uptime_s: 86400.0, gc_s: 100.0, old_max_bytes: 4294967296}
checks:
  HIVE_HEAP:
    severity: ok
    objects: []
    causes: [hive.heap.recent_pause]
