description: 'The check reports unknown: unknown: servers: not in the state file.'
state: healthy
changes:
  expected: $remove
  cluster_uuid: $remove
  servers: $remove
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  indices: []
checks:
  ES_HOT_SPOT:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
