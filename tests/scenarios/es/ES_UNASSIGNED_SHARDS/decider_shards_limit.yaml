description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 INDEX_CREATED.'
source: https://github.com/opensearch-project/OpenSearch/issues/12957
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: index1, shard: 0, primary: true, state: STARTED, node: node1}
  - index: index1
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  explanations:
  - index: index1
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: same_shard, explanation: a copy of this shard is already allocated to this node}
    - {node: node2, decider: shards_limit, explanation: 'too many shards [2]'}
  indices:
  - {name: index1}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['index1[0] replica']
    causes: [es.decider.shards_limit]
