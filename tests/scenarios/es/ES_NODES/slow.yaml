description: 'The check reports unknown: unknown: expected, servers: not in the state file.'
state: healthy
changes:
  expected: $remove
  cluster_uuid: $remove
  servers: $remove
  master: $remove
  members: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  health: {timed_out: true, nodes: 3, data_nodes: 3, active_shards: 4, relocating_shards: 0, initializing_shards: 0, unassigned_shards: 0,
    unassigned_primary_shards: 0}
checks:
  ES_NODES:
    severity: unknown
    objects: []
    causes: [es.master.slow]
