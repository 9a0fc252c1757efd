description: 'The check reports warning: 1 data path over a disk watermark, on node1.'
source: https://github.com/elastic/elasticsearch/issues/45177
state: healthy
changes:
  servers:
    0:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 74088185856}
    1:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 179314884608}
    2:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 442381631488}
  shards:
  - {index: a, shard: 0, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 1, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 2, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 3, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 4, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 5, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 6, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 7, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 8, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: a, shard: 9, primary: true, state: RELOCATING, node: node1, relocating_to: node3}
  - {index: b, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 1, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 2, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 3, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 4, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 5, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 6, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 7, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 8, primary: true, state: STARTED, node: node1}
  - {index: c, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 1, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 2, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 3, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 4, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 5, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 6, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 7, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 8, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 9, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 10, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 11, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 12, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 13, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 14, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 15, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 16, primary: true, state: STARTED, node: node2}
  - {index: d, shard: 0, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 1, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 2, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 3, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 4, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 5, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 6, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 7, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 8, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 9, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 10, primary: true, state: STARTED, node: node3}
  - {index: d, shard: 11, primary: true, state: STARTED, node: node3}
  sizes:
  - {index: a, shard: 0, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 1, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 2, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 3, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 4, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 5, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 6, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 7, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 8, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: a, shard: 9, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 0, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 1, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 2, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 3, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 4, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 5, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 6, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 7, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: b, shard: 8, node: node1, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 0, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 1, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 2, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 3, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 4, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 5, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 6, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 7, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 8, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 9, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 10, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 11, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 12, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 13, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 14, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 15, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: c, shard: 16, node: node2, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 0, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 1, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 2, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 3, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 4, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 5, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 6, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 7, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 8, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 9, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 10, node: node3, docs: 1, store_bytes: 52613349376}
  - {index: d, shard: 11, node: node3, docs: 1, store_bytes: 52613349376}
  indices:
  - {name: a, replicas: 0}
  - {name: b, replicas: 0}
  - {name: c, replicas: 0}
  - {name: d, replicas: 0}
  settings:
    transient: {cluster.routing.allocation.node_concurrent_recoveries: '10'}
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/d', node3]
    causes: [es.disk.incoming_moves, es.disk.high_concurrency, es.disk.largest_indices, es.disk.space_elsewhere]
