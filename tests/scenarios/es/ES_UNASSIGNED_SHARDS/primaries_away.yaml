description: 'The check reports critical: 1 shard unassigned (1 primary): 1 NODE_LEFT.'
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  health: {status: red}
  shards:
  - index: logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: logs, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 primary]
    causes: [es.unassigned.primaries_away]
