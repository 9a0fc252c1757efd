description: 'The check reports warning: allocation filters or shutdown markers are set: node3: its REMOVE marker has
  no effect, because node3 is not a node ID.'
state: healthy
changes:
  servers:
    0:
      version: 8.11.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
    1:
      version: 8.11.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
    2:
      version: 8.11.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  members:
    0: {address: '10.0.0.1:9300', host: 10.0.0.1, version: 8.11.0}
    1: {address: '10.0.0.2:9300', host: 10.0.0.2, version: 8.11.0}
    2: {address: '10.0.0.3:9300', host: 10.0.0.3, version: 8.11.0}
  health: {nodes: 3, data_nodes: 3, active_shards: 2, initializing_shards: 0, unassigned_shards: 0}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 0, primary: false, state: STARTED, node: node2}
  sizes:
  - {index: logs, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  explanations: []
  recoveries: []
  indices:
  - {name: logs, created_at: '2026-11-22T00:00:00Z'}
  cluster_blocks: []
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  shutdowns:
  - {node: node3, id: node3, type: REMOVE}
  stability:
    status: green
    symptom: stable
    recent_masters: [node1]
  pending_tasks: {count: 0}
  repositories: []
  lifecycle: {indices: RUNNING}
  followers: []
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [node3]
    causes: [es.excludes.invalid_marker]
