description: 'The check reports warning: 1 index cannot move to the required nodes: logs-1.'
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
  ES_ALLOCATION_CONFLICT:
    severity: warning
    objects: [logs-1]
    causes: [es.conflict.no_matching_node]
