description: 'The check reports warning: shrink/shrink failed: index logs must have all shards allocated on the same node
  to shrink index (1 index: logs).'
source: https://github.com/elastic/elasticsearch/issues/34938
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
  health: {nodes: 3, data_nodes: 3, active_shards: 2, initializing_shards: 0, unassigned_shards: 0}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 1, primary: true, state: STARTED, node: node1}
  sizes:
  - {index: logs, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 1, node: node1, docs: 1, store_bytes: 10737418240}
  explanations: []
  recoveries: []
  indices:
  - name: logs
    shards: 2
    replicas: 0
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
    - {index: logs, action: shrink, step: shrink, error: index logs must have all shards allocated on the same node to
        shrink index, since: '2026-11-23T00:00:00Z'}
  followers: []
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs]
    causes: [es.lifecycle.retry]
