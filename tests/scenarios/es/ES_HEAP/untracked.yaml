description: 'The check reports critical: 3 nodes low on heap: prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/opensearch-project/OpenSearch/issues/22522
state: healthy
changes:
  servers:
    0:
      heap_used_bytes: 46170898432
      heap_max_bytes: 48318382080
      breakers:
        fielddata: {used_bytes: 189792256, limit_bytes: 19327352832}
    1:
      heap_used_bytes: 46170898432
      heap_max_bytes: 48318382080
      breakers:
        fielddata: {used_bytes: 189792256, limit_bytes: 19327352832}
    2:
      heap_used_bytes: 46170898432
      heap_max_bytes: 48318382080
      breakers:
        fielddata: {used_bytes: 189792256, limit_bytes: 19327352832}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
checks:
  ES_HEAP:
    severity: critical
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.heap.untracked]
