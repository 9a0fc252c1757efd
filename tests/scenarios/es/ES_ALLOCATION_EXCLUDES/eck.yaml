description: 'The check reports ok: no node is excluded from allocation.'
source: https://github.com/elastic/cloud-on-k8s/issues/1522
state: healthy
changes:
  servers:
    0:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 987842478080}
    1:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 987842478080}
    2:
      disks:
      - {path: /d, total_bytes: 1073741824000, available_bytes: 987842478080}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 0, primary: false, state: STARTED, node: node2}
  - {index: logs, shard: 1, primary: true, state: STARTED, node: node2}
  - {index: logs, shard: 1, primary: false, state: STARTED, node: node3}
  - {index: logs, shard: 2, primary: true, state: STARTED, node: node3}
  - {index: logs, shard: 2, primary: false, state: STARTED, node: node1}
  - {index: logs, shard: 3, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 3, primary: false, state: STARTED, node: node2}
  - {index: logs, shard: 4, primary: true, state: STARTED, node: node2}
  - {index: logs, shard: 4, primary: false, state: STARTED, node: node3}
  - {index: logs, shard: 5, primary: true, state: STARTED, node: node3}
  - {index: logs, shard: 5, primary: false, state: STARTED, node: node1}
  - {index: logs, shard: 6, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 6, primary: false, state: STARTED, node: node2}
  - {index: logs, shard: 7, primary: true, state: STARTED, node: node2}
  - {index: logs, shard: 7, primary: false, state: STARTED, node: node3}
  - {index: logs, shard: 8, primary: true, state: STARTED, node: node3}
  - {index: logs, shard: 8, primary: false, state: STARTED, node: node1}
  - {index: logs, shard: 9, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 9, primary: false, state: STARTED, node: node2}
  - {index: logs, shard: 10, primary: true, state: STARTED, node: node2}
  - {index: logs, shard: 10, primary: false, state: STARTED, node: node3}
  - {index: logs, shard: 11, primary: true, state: STARTED, node: node3}
  - {index: logs, shard: 11, primary: false, state: STARTED, node: node1}
  sizes:
  - {index: logs, shard: 0, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 0, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 1, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 1, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 2, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 2, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 3, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 3, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 4, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 4, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 5, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 5, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 6, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 6, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 7, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 7, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 8, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 8, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 9, node: node1, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 9, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 10, node: node2, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 10, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 11, node: node3, docs: 1, store_bytes: 10737418240}
  - {index: logs, shard: 11, node: node1, docs: 1, store_bytes: 10737418240}
  indices:
  - {name: logs}
  settings:
    transient: {cluster.routing.allocation.exclude._name: none_excluded}
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: ok
    objects: []
    causes: [es.excludes.eck]
