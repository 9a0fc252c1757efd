description: 'The check reports critical: 3 nodes low on heap: prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/19852
state: healthy
changes:
  servers:
    0: {heap_used_bytes: 31954556682, heap_max_bytes: 33285996544}
    1: {heap_used_bytes: 31954556682, heap_max_bytes: 33285996544}
    2: {heap_used_bytes: 31954556682, heap_max_bytes: 33285996544}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
checks:
  ES_HEAP:
    severity: critical
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.heap]
