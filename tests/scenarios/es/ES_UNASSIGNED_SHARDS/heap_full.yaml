description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/92783
state: healthy
changes:
  servers:
    0:
      heap_used_bytes: 32212254720
      heap_max_bytes: 33285996544
      breakers:
        parent: {used_bytes: 32212254720, limit_bytes: 31138512896, refused: 800000}
    1:
      heap_used_bytes: 32212254720
      heap_max_bytes: 33285996544
      breakers:
        parent: {used_bytes: 32212254720, limit_bytes: 31138512896, refused: 800000}
    2:
      heap_used_bytes: 32212254720
      heap_max_bytes: 33285996544
      breakers:
        parent: {used_bytes: 32212254720, limit_bytes: 31138512896, refused: 800000}
  health: {status: yellow}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - index: a
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, since: '2026-11-24T19:00:00Z'}
  - {index: b, shard: 0, primary: true, state: STARTED, node: node1}
  - index: b
    shard: 0
    primary: false
    state: INITIALIZING
    node: node2
    unassigned: {reason: NODE_LEFT, since: '2026-11-24T19:00:00Z'}
  explanations:
  - {index: a, shard: 0, primary: false, can_allocate: throttled, summary: ''}
  indices:
  - {name: a}
  - {name: b}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['a[0] replica']
    causes: [es.unassigned.heap_full]
