description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 INDEX_CREATED.'
source: https://github.com/elastic/cloud-on-k8s/issues/4367
state: healthy
changes:
  expected:
    0:
      roles: [data, master]
    1:
      roles: [data, master]
    2:
      roles: [master]
  members:
    0:
      roles: [data, master]
      attributes: {zone: a}
    1:
      roles: [data, master]
      attributes: {zone: a}
    2:
      roles: [master]
      attributes: {zone: b}
  health: {status: yellow}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - index: a
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: INDEX_CREATED}
  explanations:
  - index: a
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node2, decider: awareness, explanation: there are too many copies of the shard}
  indices:
  - {name: a}
  settings:
    defaults: $remove
    persistent: {cluster.routing.allocation.awareness.attributes: zone}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['a[0] replica']
    causes: [es.awareness.too_few_nodes]
