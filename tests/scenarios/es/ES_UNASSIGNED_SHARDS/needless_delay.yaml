description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/102957
state: healthy
changes:
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - index: orders
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, since: '2026-11-24T23:45:00Z', delayed: true}
  indices: []
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.unassigned.needless_delay]
