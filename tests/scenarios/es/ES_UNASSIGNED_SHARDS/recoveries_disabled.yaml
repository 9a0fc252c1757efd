description: 'The check reports critical: 1 shard unassigned (1 primary): 1 CLUSTER_RECOVERED.'
state: healthy
changes:
  shards:
  - index: logs
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-23T00:00:00Z'}
  explanations:
  - {index: logs, shard: 0, primary: true, can_allocate: throttled, summary: ''}
  indices: []
  settings:
    persistent: {cluster.routing.allocation.node_concurrent_recoveries: '0'}
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['logs[0] primary']
    causes: [es.unassigned.recoveries_disabled]
