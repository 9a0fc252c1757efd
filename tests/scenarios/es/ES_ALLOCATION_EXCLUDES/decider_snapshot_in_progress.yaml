description: 'The check reports warning: allocation filters or shutdown markers are set: n1: marked for REMOVE (no reason
  given, ID id-n1).'
state: healthy
changes:
  expected:
    0: {instance: prod/es/n1, name: n1, host: n1}
    1: {instance: prod/es/n2, name: n2, host: n2}
    2: {instance: prod/es/n3, name: n3, host: n3}
  servers:
  - instance: prod/es/n1
    name: n1
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 622770257920}
  - instance: prod/es/n2
    name: n2
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 622770257920}
  - instance: prod/es/n3
    name: n3
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 622770257920}
  master: n1
  members:
    0: {name: n1, id: id-n1, ephemeral_id: start-1-n1, address: 10.0.2.1, version: 8.9.0}
    1: {name: n2, id: id-n2, ephemeral_id: start-1-n2, address: 10.0.2.2, version: 8.9.0}
    2: {name: n3, id: id-n3, ephemeral_id: start-1-n3, address: 10.0.2.3, version: 8.9.0}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: n1}
  - {index: logs, shard: 1, primary: true, state: STARTED, node: n1}
  - {index: logs, shard: 2, primary: true, state: STARTED, node: n1}
  - {index: logs, shard: 3, primary: true, state: STARTED, node: n1}
  - {index: logs, shard: 4, primary: true, state: STARTED, node: n1}
  - {index: logs, shard: 5, primary: true, state: STARTED, node: n1}
  - {index: old, shard: 0, primary: true, state: STARTED, node: n2}
  - {index: old, shard: 1, primary: true, state: STARTED, node: n3}
  - {index: old, shard: 2, primary: true, state: STARTED, node: n2}
  - {index: old, shard: 3, primary: true, state: STARTED, node: n3}
  - {index: old, shard: 4, primary: true, state: STARTED, node: n2}
  - {index: old, shard: 5, primary: true, state: STARTED, node: n3}
  - {index: old, shard: 6, primary: true, state: STARTED, node: n2}
  - {index: old, shard: 7, primary: true, state: STARTED, node: n3}
  - {index: old, shard: 8, primary: true, state: STARTED, node: n2}
  - {index: old, shard: 9, primary: true, state: STARTED, node: n3}
  - {index: old, shard: 10, primary: true, state: STARTED, node: n2}
  - {index: old, shard: 11, primary: true, state: STARTED, node: n3}
  sizes:
  - {index: logs, shard: 0, node: n1, docs: 1, store_bytes: 75161927680}
  - {index: logs, shard: 1, node: n1, docs: 1, store_bytes: 75161927680}
  - {index: logs, shard: 2, node: n1, docs: 1, store_bytes: 75161927680}
  - {index: logs, shard: 3, node: n1, docs: 1, store_bytes: 75161927680}
  - {index: logs, shard: 4, node: n1, docs: 1, store_bytes: 75161927680}
  - {index: logs, shard: 5, node: n1, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 0, node: n2, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 1, node: n3, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 2, node: n2, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 3, node: n3, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 4, node: n2, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 5, node: n3, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 6, node: n2, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 7, node: n3, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 8, node: n2, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 9, node: n3, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 10, node: n2, docs: 1, store_bytes: 75161927680}
  - {index: old, shard: 11, node: n3, docs: 1, store_bytes: 75161927680}
  indices:
  - {name: logs, replicas: 0}
  - {name: old, replicas: 0}
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [n1, n2, n3]
  shutdowns:
  - {node: n1, id: id-n1, type: REMOVE, since: '2026-11-24T21:00:00Z'}
  running_snapshots:
  - repository: s3
    name: nightly
    writing:
      n1: ['logs[0]']
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [n1]
    causes: [es.decider.snapshot_in_progress]
