description: 'The check reports warning: allocation filters or shutdown markers are set: cluster.routing.allocation.exclude._name.'
source: https://github.com/elastic/elasticsearch/issues/58030
state: healthy
changes:
  servers:
    0:
      disks:
      - {path: /grid/0, total_bytes: 1073741824000, available_bytes: 150323855360}
    1:
      disks:
      - {path: /grid/0, total_bytes: 1073741824000, available_bytes: 150323855360}
    2:
      disks:
      - {path: /grid/0, total_bytes: 1073741824000, available_bytes: 1030792151040}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 0, primary: true, state: STARTED, node: node2}
  - {index: c, shard: 0, primary: true, state: STARTED, node: node3}
  sizes:
  - {index: a, shard: 0, node: node1, docs: 1, store_bytes: 923417968640}
  - {index: b, shard: 0, node: node2, docs: 1, store_bytes: 923417968640}
  - {index: c, shard: 0, node: node3, docs: 1, store_bytes: 42949672960}
  indices:
  - {name: a, replicas: 0}
  - {name: b, replicas: 0}
  - {name: c, replicas: 0}
  settings:
    persistent: {cluster.routing.allocation.exclude._name: node3}
    defaults: {cluster.routing.allocation.balance.shard: '0.45', cluster.routing.allocation.balance.index: '0.55', cluster.routing.allocation.balance.threshold: '1.0'}
checks:
  ES_ALLOCATION_EXCLUDES:
    severity: warning
    objects: [cluster.routing.allocation.exclude._name]
    causes: [es.decider.disk_threshold, es.excludes.drain_blocked]
