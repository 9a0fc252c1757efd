description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name.'
state: healthy
changes:
  cluster_uuid: $remove
  servers: $remove
  master: $remove
  health: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  expected:
    0:
      rack: r1
      roles: [data, master]
    1:
      rack: r1
      roles: [data, master]
    2:
      rack: r2
      roles: [data, master]
  members:
  - name: node1
    address: 10.0.0.1:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node2
    address: 10.0.0.2:9300
    roles: [data, master]
    attributes: {rack: r1}
  - name: node3
    address: 10.0.0.3:9300
    roles: [data, master]
    attributes: {rack: r2}
  shards:
  - {index: logs-2026, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs-2026, shard: 0, primary: false, state: STARTED, node: node3}
  - {index: logs-2026, shard: 1, primary: true, state: STARTED, node: node3}
  - {index: logs-2026, shard: 1, primary: false, state: STARTED, node: node2}
  indices:
  - name: logs-2026
    shards: 2
    allocation: {index.routing.allocation.exclude._ip: 10.0.0.2, index.routing.rebalance.enable: none}
  - name: hot
    blocks: [index.blocks.write]
    allocation: {index.routing.allocation.require.data: hot}
  settings:
    persistent: {cluster.routing.allocation.enable: none, cluster.routing.allocation.exclude._name: 'node3,gone*'}
    transient: {cluster.routing.allocation.enable: primaries}
    defaults: {cluster.routing.allocation.enable: $remove, cluster.routing.allocation.disk.watermark.low: $remove, cluster.routing.allocation.disk.watermark.high: $remove,
      cluster.routing.allocation.disk.watermark.flood_stage: $remove, cluster.routing.rebalance.enable: all}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name, logs-2026]
    causes: [es.decider.enable, es.excludes.drain_blocked]
