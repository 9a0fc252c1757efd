description: 'The check reports critical: 1 shard unassigned (1 primary): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/23655
state: healthy
changes:
  health: {status: red}
  shards:
  - index: logs
    shard: 13
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  explanations:
  - index: logs
    shard: 13
    primary: true
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: filter, explanation: 'no'}
    - {node: node1, decider: restore_in_progress, explanation: 'no'}
    - {node: node2, decider: filter, explanation: 'no'}
    - {node: node2, decider: restore_in_progress, explanation: 'no'}
    - {node: node3, decider: filter, explanation: 'no'}
    - {node: node3, decider: restore_in_progress, explanation: 'no'}
  indices:
  - {name: logs, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['logs[13] primary']
    causes: [es.unassigned.restore_failed]
