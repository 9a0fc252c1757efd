description: 'The check reports critical: 3 shards unassigned (1 primary): 2 CLUSTER_RECOVERED, 1 NODE_LEFT.'
source: https://github.com/wazuh/wazuh-dashboard-plugins/issues/1807
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  health: {status: red}
  shards:
  - index: logs-1
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-24T23:54:32.935000Z'}
  - index: logs-1
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-24T23:54:32.935000Z'}
  - {index: logs-2, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - {index: logs-3, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs-3
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  explanations:
  - {index: logs-1, shard: 0, primary: true, can_allocate: throttled, summary: ''}
  indices:
  - {name: logs-3}
  coordination:
    voting: [node1]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: [1 replica, 'logs-1[0] primary']
    causes: [es.unassigned.primaries_throttled, es.unassigned.too_many_replicas]
