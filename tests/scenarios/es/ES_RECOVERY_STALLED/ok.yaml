description: 'The check reports ok: 1 recovery running, for up to 30 s.'
source: https://github.com/elastic/elasticsearch/issues/30162
state: healthy
changes:
  expected:
    3:
      instance: prod/es/node4
      name: node4
      host: node4
      roles: [data, ingest, master]
    4:
      instance: prod/es/node5
      name: node5
      host: node5
      roles: [data, ingest, master]
  servers:
    0:
      version: 6.8.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 987842478080}
      load: 0.3
    1:
      version: 6.8.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 987842478080}
      load: 0.3
    2:
      version: 6.8.0
      started_at: '2026-11-24T04:00:00Z'
      heap_used_bytes: 4294967296
      heap_max_bytes: 8589934592
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 987842478080}
      load: 0.3
    3: {instance: prod/es/node4, name: node4, error: connection refused, error_kind: unreachable, refused: true}
    4: {instance: prod/es/node5, name: node5, error: connection refused, error_kind: unreachable, refused: true}
  members:
    0: {address: '10.0.0.1:9300', host: 10.0.0.1, version: 6.8.0}
    1: {address: '10.0.0.2:9300', host: 10.0.0.2, version: 6.8.0}
    2: {address: '10.0.0.3:9300', host: 10.0.0.3, version: 6.8.0}
  health: {status: yellow, nodes: 3, data_nodes: 3, active_shards: 23, initializing_shards: 1, unassigned_shards: 0}
  shards:
  - {index: i0, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: i0, shard: 0, primary: false, state: INITIALIZING, node: node2}
  - {index: i1, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: i1, shard: 0, primary: false, state: STARTED, node: node1}
  - {index: i2, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: i2, shard: 0, primary: false, state: STARTED, node: node3}
  - {index: i3, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: i3, shard: 0, primary: false, state: STARTED, node: node2}
  - {index: i4, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: i4, shard: 0, primary: false, state: STARTED, node: node1}
  - {index: i5, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: i5, shard: 0, primary: false, state: STARTED, node: node3}
  - {index: i6, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: i6, shard: 0, primary: false, state: STARTED, node: node2}
  - {index: i7, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: i7, shard: 0, primary: false, state: STARTED, node: node1}
  - {index: i8, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: i8, shard: 0, primary: false, state: STARTED, node: node3}
  - {index: i9, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: i9, shard: 0, primary: false, state: STARTED, node: node2}
  - {index: i10, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: i10, shard: 0, primary: false, state: STARTED, node: node1}
  - {index: i11, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: i11, shard: 0, primary: false, state: STARTED, node: node3}
  sizes:
  - {index: i0, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i0, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i1, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i1, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i2, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i2, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i3, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i3, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i4, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i4, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i5, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i5, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i6, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i6, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i7, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i7, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i8, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i8, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i9, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i9, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i10, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: i10, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: i11, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: i11, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  explanations: []
  recoveries:
  - {index: i0, shard: 0, node: node2, stage: INDEX, running_s: 30.0, copied_bytes: 1073741824, total_bytes: 10737418240}
  indices:
  - {name: i0, created_at: '2026-11-22T00:00:00Z'}
  - {name: i1, created_at: '2026-11-22T00:00:00Z'}
  - {name: i2, created_at: '2026-11-22T00:00:00Z'}
  - {name: i3, created_at: '2026-11-22T00:00:00Z'}
  - {name: i4, created_at: '2026-11-22T00:00:00Z'}
  - {name: i5, created_at: '2026-11-22T00:00:00Z'}
  - {name: i6, created_at: '2026-11-22T00:00:00Z'}
  - {name: i7, created_at: '2026-11-22T00:00:00Z'}
  - {name: i8, created_at: '2026-11-22T00:00:00Z'}
  - {name: i9, created_at: '2026-11-22T00:00:00Z'}
  - {name: i10, created_at: '2026-11-22T00:00:00Z'}
  - {name: i11, created_at: '2026-11-22T00:00:00Z'}
  cluster_blocks: []
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: {3: node4, 4: node5}
  shutdowns: []
  stability:
    status: green
    symptom: stable
    recent_masters: [node1]
  pending_tasks: {count: 0}
  repositories: []
  lifecycle: {indices: RUNNING}
  followers: []
checks:
  ES_RECOVERY_STALLED:
    severity: ok
    objects: []
    causes: []
