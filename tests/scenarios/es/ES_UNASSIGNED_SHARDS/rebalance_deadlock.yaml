description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 REPLICA_ADDED.'
source: https://github.com/elastic/elasticsearch/issues/108594
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: items, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: items, shard: 0, primary: false, state: STARTED, node: node2}
  - index: items
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: REPLICA_ADDED}
  explanations:
  - {index: items, shard: 0, primary: false, can_allocate: 'yes', summary: Elasticsearch can allocate the shard.}
  indices:
  - name: items
    replicas: 2
    allocation: {index.routing.allocation.total_shards_per_node: '2'}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['items[0] replica']
    causes: [es.unassigned.rebalance_deadlock]
