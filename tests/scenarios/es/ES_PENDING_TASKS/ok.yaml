description: 'The check reports ok: 0 pending tasks.'
state: healthy
changes:
  cluster_uuid: $remove
  members: $remove
  health: $remove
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
  snapshot_policy:
    repositories: [s3]
  servers:
    0:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
    1: {master: $remove, disks: $remove, error: no answer within 5 s, error_kind: unreachable}
    2:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
  shards:
  - {index: logs-2026, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs-2026, shard: 0, primary: false, state: STARTED, node: node3}
  - {index: logs-2026, shard: 1, primary: true, state: STARTED, node: node3}
  - {index: logs-2026, shard: 1, primary: false, state: STARTED, node: node2}
  pending_tasks: {count: 0}
checks:
  ES_PENDING_TASKS:
    severity: ok
    objects: []
    causes: []
