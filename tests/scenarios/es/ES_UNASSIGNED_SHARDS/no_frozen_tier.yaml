description: 'The check reports critical: 1 shard unassigned (1 primary): 1 NEW_INDEX_RESTORED.'
source: https://github.com/elastic/elasticsearch/issues/88926
state: healthy
changes:
  expected:
  - instance: prod/es/h1
    name: h1
    host: h1
    roles: [data_hot, master]
  - instance: prod/es/w1
    name: w1
    host: w1
    roles: [data_warm]
  servers:
    2: $remove
    0: {instance: prod/es/h1, name: h1, master: h1}
    1: {instance: prod/es/w1, name: w1, master: h1}
  master: h1
  members:
  - name: h1
    id: id-h1
    ephemeral_id: start-1-h1
    roles: [data_hot, master]
  - name: w1
    id: id-w1
    ephemeral_id: start-1-w1
    roles: [data_warm]
  health: {status: red}
  shards:
  - index: partial-logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NEW_INDEX_RESTORED}
  explanations:
  - index: partial-logs
    shard: 0
    primary: true
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: h1, decider: has_frozen_cache, explanation: 'node setting [xpack.searchable.snapshot.shared_cache.size] is
        set to zero'}
    - {node: w1, decider: has_frozen_cache, explanation: 'node setting [xpack.searchable.snapshot.shared_cache.size] is
        set to zero'}
  indices:
  - name: partial-logs
    replicas: 0
    from_snapshot: true
    partial: true
    tiers: [data_frozen]
  coordination:
    voting: [h1]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['partial-logs[0] primary']
    causes: [es.unassigned.no_frozen_tier]
