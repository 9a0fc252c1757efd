description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: logs}
  settings:
    persistent: {cluster.routing.allocation.enable: primaries}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.unassigned.allocation_disabled]
