description: 'The check reports critical: 1 shard unassigned (1 primary): 1 NODE_LEFT.'
source: https://github.com/elastic/elasticsearch/issues/85706
state: healthy
changes:
  cluster: logs
  taken_at: '2026-09-17T10:00:00Z'
  expected:
  - instance: logs/es/master-0
    name: master-0
    host: master-0
    roles: [master]
  - instance: logs/es/master-1
    name: master-1
    host: master-1
    roles: [master]
  - instance: logs/es/master-2
    name: master-2
    host: master-2
    roles: [master]
  - instance: logs/es/hot-0
    name: hot-0
    host: hot-0
    roles: [data_content, data_hot, ingest]
  - instance: logs/es/hot-1
    name: hot-1
    host: hot-1
    roles: [data_content, data_hot, ingest]
  - instance: logs/es/frozen-0
    name: frozen-0
    host: frozen-0
    roles: [data_frozen]
  - instance: logs/es/frozen-1
    name: frozen-1
    host: frozen-1
    roles: [data_frozen]
  - instance: logs/es/frozen-2
    name: frozen-2
    host: frozen-2
    roles: [data_frozen]
  cluster_uuid: uuid-logs
  servers:
  - instance: logs/es/master-0
    name: master-0
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/master-1
    name: master-1
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/master-2
    name: master-2
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/hot-0
    name: hot-0
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/hot-1
    name: hot-1
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/frozen-0
    name: frozen-0
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/frozen-1
    name: frozen-1
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: logs/es/frozen-2
    name: frozen-2
    version: 8.4.3
    started_at: '2026-09-16T10:00:00Z'
    master: master-0
    heap_used_bytes: 4294967296
    heap_max_bytes: 17179869184
    disks:
    - {path: /data, total_bytes: 1073741824000, available_bytes: 644245094400}
  master: master-0
  members:
  - name: frozen-0
    id: id-frozen-0
    ephemeral_id: e-frozen-0
    address: 10.0.0.6:9300
    host: 10.0.0.6
    roles: [data_frozen]
    version: 8.4.3
  - name: frozen-1
    id: id-frozen-1
    ephemeral_id: e-frozen-1
    address: 10.0.0.7:9300
    host: 10.0.0.7
    roles: [data_frozen]
    version: 8.4.3
  - name: frozen-2
    id: id-frozen-2
    ephemeral_id: e-frozen-2
    address: 10.0.0.8:9300
    host: 10.0.0.8
    roles: [data_frozen]
    version: 8.4.3
  - name: hot-0
    id: id-hot-0
    ephemeral_id: e-hot-0
    address: 10.0.0.4:9300
    host: 10.0.0.4
    roles: [data_hot, data_content, ingest]
    version: 8.4.3
  - name: hot-1
    id: id-hot-1
    ephemeral_id: e-hot-1
    address: 10.0.0.5:9300
    host: 10.0.0.5
    roles: [data_hot, data_content, ingest]
    version: 8.4.3
  - name: master-0
    id: id-master-0
    ephemeral_id: e-master-0
    address: 10.0.0.1:9300
    host: 10.0.0.1
    roles: [master]
    version: 8.4.3
  - name: master-1
    id: id-master-1
    ephemeral_id: e-master-1
    address: 10.0.0.2:9300
    host: 10.0.0.2
    roles: [master]
    version: 8.4.3
  - name: master-2
    id: id-master-2
    ephemeral_id: e-master-2
    address: 10.0.0.3:9300
    host: 10.0.0.3
    roles: [master]
    version: 8.4.3
  health: {status: red, nodes: 8, data_nodes: 5, active_shards: 4, relocating_shards: 0, initializing_shards: 0, unassigned_shards: 1,
    unassigned_primary_shards: 1, delayed_unassigned_shards: 0}
  shards:
  - {index: .ds-logs-app-2023.05.10-000042, shard: 0, primary: true, state: STARTED, node: hot-0}
  - {index: .ds-logs-app-2023.05.10-000042, shard: 0, primary: false, state: STARTED, node: hot-1}
  - index: partial-.ds-logs-app-2023.03.01-000030
    shard: 0
    primary: true
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT, since: '2026-09-17T09:58:00Z', details: 'node_left [frozen-0]'}
  - {index: partial-.ds-logs-app-2023.03.02-000031, shard: 0, primary: true, state: STARTED, node: frozen-1}
  - {index: partial-.ds-logs-app-2023.03.03-000032, shard: 0, primary: true, state: STARTED, node: frozen-2}
  explanations:
  - index: partial-.ds-logs-app-2023.03.01-000030
    shard: 0
    primary: true
    can_allocate: 'no'
    summary: Elasticsearch isn't allowed to allocate this shard to any of the nodes in the cluster.
    decisions:
    - {node: frozen-0, decider: searchable_snapshots_enable, explanation: 'no allocations of searchable snapshots allowed
        during rolling restart due to [cluster.routing.allocation.enable=primaries] and [xpack.searchable.snapshot.allocate_on_rolling_restart=false]'}
    - {node: frozen-1, decider: searchable_snapshots_enable, explanation: 'no allocations of searchable snapshots allowed
        during rolling restart due to [cluster.routing.allocation.enable=primaries] and [xpack.searchable.snapshot.allocate_on_rolling_restart=false]'}
    - {node: frozen-2, decider: searchable_snapshots_enable, explanation: 'no allocations of searchable snapshots allowed
        during rolling restart due to [cluster.routing.allocation.enable=primaries] and [xpack.searchable.snapshot.allocate_on_rolling_restart=false]'}
    - {node: hot-0, decider: searchable_snapshots_enable, explanation: 'no allocations of searchable snapshots allowed
        during rolling restart due to [cluster.routing.allocation.enable=primaries] and [xpack.searchable.snapshot.allocate_on_rolling_restart=false]'}
    - {node: hot-0, decider: data_tier, explanation: 'index has a preference for tiers [data_frozen] and node does not
        meet the required [data_frozen] tier'}
    - {node: hot-1, decider: searchable_snapshots_enable, explanation: 'no allocations of searchable snapshots allowed
        during rolling restart due to [cluster.routing.allocation.enable=primaries] and [xpack.searchable.snapshot.allocate_on_rolling_restart=false]'}
    - {node: hot-1, decider: data_tier, explanation: 'index has a preference for tiers [data_frozen] and node does not
        meet the required [data_frozen] tier'}
  indices:
  - {name: partial-test-1, from_snapshot: true, mounted_from: found-snapshots/ilm-1}
  cluster_blocks: []
  settings:
    persistent: {cluster.routing.allocation.enable: primaries}
    defaults: {cluster.max_shards_per_node: '1000', cluster.routing.rebalance.enable: all, cluster.routing.allocation.awareness.attributes: '',
      cluster.routing.allocation.disk.threshold_enabled: 'true', cluster.routing.allocation.total_shards_per_node: '-1'}
  coordination:
    voting: [master-0, master-1, master-2]
    term: 7
  pending_tasks: {count: 0}
  repositories:
  - name: found-snapshots
    type: s3
    snapshots:
    - name: nightly
      state: SUCCESS
      started_at: '2026-09-17T02:00:00Z'
      ended_at: '2026-09-17T03:00:00Z'
      indices: [.ds-logs-app-2023.05.10-000042]
      total_shards: 9
    lacks: [ilm-1]
checks:
  ES_UNASSIGNED_SHARDS:
    severity: critical
    objects: ['partial-.ds-logs-app-2023.03.01-000030[0] primary']
    causes: [es.unassigned.license]
