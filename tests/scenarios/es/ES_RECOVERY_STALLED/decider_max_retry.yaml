description: 'The check reports warning: relocations that keep failing: products[0] primary.'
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
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1009317314560}
  - instance: prod/es/n2
    name: n2
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1009317314560}
  - instance: prod/es/n3
    name: n3
    master: n1
    disks:
    - {path: /d, total_bytes: 1073741824000, available_bytes: 1073741824000}
  master: n1
  members:
    0: {name: n1, id: id-n1, ephemeral_id: start-1-n1}
    1: {name: n2, id: id-n2, ephemeral_id: start-1-n2}
    2: {name: n3, id: id-n3, ephemeral_id: start-1-n3}
  shards:
  - {index: products, shard: 0, primary: true, state: STARTED, node: n1, failed_moves: 5}
  - {index: products, shard: 0, primary: false, state: STARTED, node: n2}
  - {index: products, shard: 1, primary: true, state: STARTED, node: n2}
  - {index: products, shard: 1, primary: false, state: STARTED, node: n1}
  - {index: products, shard: 2, primary: true, state: STARTED, node: n1}
  - {index: products, shard: 2, primary: false, state: STARTED, node: n2}
  - {index: products, shard: 3, primary: true, state: STARTED, node: n2}
  - {index: products, shard: 3, primary: false, state: STARTED, node: n1}
  - {index: products, shard: 4, primary: true, state: STARTED, node: n1}
  - {index: products, shard: 4, primary: false, state: STARTED, node: n2}
  - {index: products, shard: 5, primary: true, state: STARTED, node: n2}
  - {index: products, shard: 5, primary: false, state: STARTED, node: n1}
  sizes:
  - {index: products, shard: 0, node: n1, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 0, node: n2, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 1, node: n2, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 1, node: n1, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 2, node: n1, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 2, node: n2, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 3, node: n2, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 3, node: n1, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 4, node: n1, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 4, node: n2, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 5, node: n2, docs: 1, store_bytes: 10737418240}
  - {index: products, shard: 5, node: n1, docs: 1, store_bytes: 10737418240}
  recoveries: []
  indices:
  - {name: products}
  settings:
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
  coordination:
    voting: [n1, n2, n3]
checks:
  ES_RECOVERY_STALLED:
    severity: warning
    objects: ['products[0] primary']
    causes: [es.decider.max_retry]
