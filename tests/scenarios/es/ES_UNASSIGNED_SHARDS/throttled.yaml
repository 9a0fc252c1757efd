description: 'The check reports critical: 1 shard unassigned (1 primary): 1 CLUSTER_RECOVERED.'
state: healthy
changes:
  shards:
  - index: logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-24T23:59:24Z'}
  explanations:
  - {index: logs, shard: 0, primary: true, can_allocate: throttled, summary: ''}
  indices: []
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['logs[0] primary']
    causes: [es.unassigned.throttled]
