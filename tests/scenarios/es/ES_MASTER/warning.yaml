description: 'The check reports warning: master stability: The master has changed 5 times in the last 30 minutes.'
state: healthy
changes:
  expected: $remove
  cluster_uuid: $remove
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  servers:
    1: $remove
    2: $remove
    0:
      version: 8.19.21
      started_at: '2026-11-20T08:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /data/1, total_bytes: 1073741824000, available_bytes: 644245094400}
  stability:
    status: yellow
    symptom: The master has changed 5 times in the last 30 minutes.
    recent_masters: [node1, node2, node1]
checks:
  ES_MASTER:
    severity: warning
    objects: [master stability]
    causes: [es.master]
