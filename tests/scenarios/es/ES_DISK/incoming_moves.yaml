description: 'The check reports warning: n3: running relocations will fill it to 100 %, over the high watermark.'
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
    - {path: /d, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: prod/es/n2
    name: n2
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 644245094400}
  - instance: prod/es/n3
    name: n3
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 858993459200}
  master: n1
  members:
    0: {name: n1, id: id-n1, ephemeral_id: start-1-n1}
    1: {name: n2, id: id-n2, ephemeral_id: start-1-n2}
    2: {name: n3, id: id-n3, ephemeral_id: start-1-n3}
  shards:
  - {index: a, shard: 0, primary: true, state: RELOCATING, node: n1, relocating_to: n3}
  - {index: a, shard: 1, primary: true, state: RELOCATING, node: n2, relocating_to: n3}
  - {index: a, shard: 2, primary: true, state: STARTED, node: n3}
  sizes:
  - {index: a, shard: 0, node: n1, docs: 1, store_bytes: 429496729600}
  - {index: a, shard: 1, node: n2, docs: 1, store_bytes: 429496729600}
  - {index: a, shard: 2, node: n3, docs: 1, store_bytes: 214748364800}
  indices:
  - {name: a, shards: 3, replicas: 0, created_at: '2026-11-16T00:00:00Z'}
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [n1, n2, n3]
checks:
  ES_DISK:
    severity: warning
    objects: [n3]
    causes: [es.disk.incoming_moves]
