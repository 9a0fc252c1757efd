description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, delayed: true}
  indices:
  - {name: logs}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.nodes.start, es.unassigned.delayed]
