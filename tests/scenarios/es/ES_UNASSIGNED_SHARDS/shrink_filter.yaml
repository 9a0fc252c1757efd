description: 'The check reports warning: 2 shards unassigned (0 primaries): 2 CLUSTER_RECOVERED.'
source: https://github.com/elastic/elasticsearch/issues/35321
state: healthy
changes:
  servers:
    0:
      version: 6.6.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1052266987520}
    1:
      version: 6.6.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
    2:
      version: 6.6.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  members:
    0: {address: '10.0.0.1:9300', host: 10.0.0.1, version: 6.6.0}
    1: {address: '10.0.0.2:9300', host: 10.0.0.2, version: 6.6.0}
    2: {address: '10.0.0.3:9300', host: 10.0.0.3, version: 6.6.0}
  health: {status: yellow, nodes: 3, data_nodes: 3, active_shards: 2, initializing_shards: 0, unassigned_shards: 2}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-24T22:00:00Z'}
  - {index: logs, shard: 1, primary: true, state: STARTED, node: node1}
  - index: logs
    shard: 1
    primary: false
    state: UNASSIGNED
    unassigned: {reason: CLUSTER_RECOVERED, since: '2026-11-24T22:00:00Z'}
  sizes:
  - {index: logs, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 1, node: node1, docs: 1, store_bytes: 10737418240}
  explanations:
  - index: logs
    shard: 0
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: same_shard, explanation: a copy of this shard is already allocated to this node}
    - {node: node2, decider: filter, explanation: 'node does not match index setting [index.routing.allocation.require]
        filters [_id:"id-node1"]'}
    - {node: node3, decider: filter, explanation: 'node does not match index setting [index.routing.allocation.require]
        filters [_id:"id-node1"]'}
  - index: logs
    shard: 1
    primary: false
    can_allocate: 'no'
    summary: ''
    decisions:
    - {node: node1, decider: same_shard, explanation: a copy of this shard is already allocated to this node}
    - {node: node2, decider: filter, explanation: 'node does not match index setting [index.routing.allocation.require]
        filters [_id:"id-node1"]'}
    - {node: node3, decider: filter, explanation: 'node does not match index setting [index.routing.allocation.require]
        filters [_id:"id-node1"]'}
  recoveries: []
  indices:
  - name: logs
    shards: 2
    blocks: [write]
    allocation: {index.routing.allocation.require._id: id-node1}
    created_at: '2026-11-22T00:00:00Z'
  cluster_blocks: []
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  shutdowns: []
  stability:
    status: green
    symptom: stable
    recent_masters: [node1]
  pending_tasks: {count: 0}
  repositories: []
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs, action: shrink, step: check-shrink-allocation, since: '2026-11-23T00:00:00Z', waits_for: Waiting for
        all shards to become active}
  followers: []
checks:
  ES_UNASSIGNED_SHARDS:
    severity: warning
    objects: ['logs[0] replica', 'logs[1] replica']
    causes: [es.unassigned.shrink_filter]
