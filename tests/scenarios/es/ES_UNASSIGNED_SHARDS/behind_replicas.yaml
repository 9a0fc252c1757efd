description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/helm-charts/issues/215
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - index: a
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, since: '2026-11-24T20:00:00Z'}
  - {index: b, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 0, primary: false, state: INITIALIZING, node: node3}
  explanations:
  - {index: a, shard: 0, primary: false, can_allocate: throttled, summary: ''}
  indices:
  - {name: a}
  - {name: b}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['a[0] replica']
    causes: [es.unassigned.behind_replicas]
