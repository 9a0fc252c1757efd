description: 'The check reports warning: 1 shard unassigned (0 primaries): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/15431
state: healthy
changes:
  health: {status: red}
  shards:
  - {index: logs, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  explanations:
  - index: logs
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node2, decider: replica_after_primary_active, explanation: primary is not active}
  indices:
  - {name: logs}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['logs[0] replica']
    causes: [es.unassigned.waiting_for_primary]
