description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 REPLICA_ADDED.'
source: https://github.com/elastic/elasticsearch/pull/69371
state: healthy
changes:
  members:
    0:
      attributes: {zone: a}
    1:
      attributes: {zone: a}
    2:
      attributes: {zone: a}
  health: {status: yellow}
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - index: orders
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: REPLICA_ADDED}
  explanations:
  - index: orders
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: same_shard, explanation: a copy of this shard is already allocated to this node}
    - {node: node2, decider: awareness, explanation: 'at most [1] copies'}
  indices:
  - {name: orders}
  settings:
    persistent: {cluster.routing.allocation.awareness.attributes: zone, cluster.routing.allocation.awareness.force.zone.values: 'a,b'}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['orders[0] replica']
    causes: [es.awareness.forced_zone_empty]
