description: 'The check reports warning: shrink/check-shrink-allocation is stuck (1 index: logs).'
source: https://github.com/elastic/elasticsearch/issues/67133
state: healthy
changes:
  expected:
    0:
      roles: [master, data_hot]
    1:
      roles: [data_cold]
    2:
      roles: [data_warm]
    3:
      instance: prod/es/node4
      name: node4
      host: node4
      roles: [data_hot]
  servers:
    0:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
    1:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
    2:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1063004405760}
    3:
      instance: prod/es/node4
      name: node4
      master: node1
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  members:
    0:
      roles: [master, data_hot]
    1:
      roles: [data_cold]
    2:
      roles: [data_warm]
    3:
      name: node4
      id: id-node4
      ephemeral_id: start-1-node4
      roles: [data_hot]
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node3}
  sizes:
  - {index: logs, shard: 0, node: node3, docs: 1, store_bytes: 10737418240}
  indices:
  - name: logs
    replicas: 0
    tiers: [data_warm, data_hot]
    blocks: [index.blocks.write]
    allocation: {index.routing.allocation.require._id: id-node2}
  settings:
    persistent: {cluster.routing.allocation.exclude._tier: data_cold}
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [node1]
  lifecycle:
    indices: RUNNING
    stuck:
    - {index: logs, action: shrink, step: check-shrink-allocation, since: '2026-11-23T00:00:00Z'}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [logs]
    causes: [es.lifecycle.allocation_blocked, es.lifecycle.other_shrink_node]
