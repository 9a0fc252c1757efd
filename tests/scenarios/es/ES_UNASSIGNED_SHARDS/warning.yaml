description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/15431
state: healthy
changes:
  health: {status: red}
  shards:
  - {index: logs, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: logs}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.unassigned_shards]
