description: 'The check reports critical: red: 1 index with missing primaries: logs.'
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
  ES_STATUS:
    severity: critical
    objects: [logs]
    causes: [es.nodes.start]
