description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/61174
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: logs-1, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs-1
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - name: logs-1
    allocation: {index.routing.allocation.require._id: gone}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: [1 replica]
    causes: [es.unassigned.index_filter]
