description: 'The check reports warning: not in the inventory: lost.'
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  expected:
    0:
      rack: r1
      roles: [data, master]
    1:
      rack: r1
      roles: [data, master]
    2:
      rack: r2
      roles: [data, master]
  servers:
    0:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
    1:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
    2:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
  members:
  - name: node1
    address: 10.0.0.1:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node2
    address: 10.0.0.2:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node3
    address: 10.0.0.3:9300
    roles: [data, master]
    attributes: {rack: r2}
  - name: lost
    address: 10.0.0.9:9300
    roles: [data]
checks:
  ES_NODES:
    severity: warning
    objects: [lost]
    causes: [es.nodes.unexpected]
