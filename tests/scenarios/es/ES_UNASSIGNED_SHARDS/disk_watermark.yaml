description: 'The check reports critical: 1 shard unassigned (1 primary): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/67957
state: healthy
changes:
  health: {status: red}
  shards:
  - index: shrink-logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  explanations:
  - index: shrink-logs
    shard: 0
    primary: true
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: disk_threshold, explanation: 'the node is above the low watermark cluster setting [...low=85%],
        actual free: [13.0%]'}
  indices:
  - {name: shrink-logs, replicas: 0}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['shrink-logs[0] primary']
    causes: [es.unassigned.disk_watermark]
