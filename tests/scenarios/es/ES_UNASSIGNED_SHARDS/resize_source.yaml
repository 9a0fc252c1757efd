description: 'The check reports critical: 1 shard unassigned (1 primary): 1 INDEX_CREATED.'
state: healthy
changes:
  health: {status: red}
  shards:
  - index: large
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED, since: '2026-11-24T21:00:00Z'}
  explanations:
  - index: large
    shard: 0
    primary: true
    can_allocate: 'no'
    summary: cannot allocate because allocation is not permitted to any of the nodes
    decisions:
    - {node: node1, decider: resize, explanation: 'source primary shard [[records][0]] is not active'}
    - {node: node2, decider: resize, explanation: 'source primary shard [[records][0]] is not active'}
    - {node: node3, decider: resize, explanation: 'source primary shard [[records][0]] is not active'}
  indices:
  - {name: large, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['large[0] primary']
    causes: [es.unassigned.resize_source]
