description: 'The check reports critical: 1 shard unassigned (1 primary): 1 CLUSTER_RECOVERED.'
source: https://github.com/opensearch-project/OpenSearch/issues/12398
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  health: {status: red}
  shards:
  - index: orders
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-24T21:00:00Z'}
  - {index: queries-0, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - {index: queries-1, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - {index: queries-2, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - {index: queries-3, shard: 0, primary: true, state: INITIALIZING, node: node1}
  explanations:
  - index: orders
    shard: 0
    primary: true
    can_allocate: throttled
    summary: ''
    decisions:
    - {node: node1, decider: throttling, explanation: 'reached the limit of ongoing initial primary recoveries [4]'}
  indices:
  - {name: orders, replicas: 0}
  - {name: queries-0, replicas: 0}
  - {name: queries-1, replicas: 0}
  - {name: queries-2, replicas: 0}
  - {name: queries-3, replicas: 0}
  coordination:
    voting: [node1]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['orders[0] primary']
    causes: [es.unassigned.behind_primaries]
