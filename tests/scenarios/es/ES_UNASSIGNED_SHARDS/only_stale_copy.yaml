description: 'The check reports critical: 1 shard unassigned (1 primary): 1 CLUSTER_RECOVERED.'
source: https://github.com/elastic/elasticsearch/issues/21719
state: healthy
changes:
  health: {status: red}
  shards:
  - index: shop
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2023-11-10T10:54:32.935000Z'}
  explanations:
  - index: shop
    shard: 0
    primary: true
    can_allocate: no_valid_shard_copy
    summary: ''
    decisions:
    - {node: node1, decider: store, explanation: the copy on its disk is stale (not in sync)}
  indices:
  - {name: shop, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['shop[0] primary']
    causes: [es.unassigned.only_stale_copy]
