description: 'The check reports warning: the field data breaker rejects searches on prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/59829
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  servers:
    0:
      heap_used_bytes: 6442450944
      heap_max_bytes: 10737418240
      breakers:
        fielddata: {used_bytes: 4080218931, limit_bytes: 4294967296}
    1:
      heap_used_bytes: 6442450944
      heap_max_bytes: 10737418240
      breakers:
        fielddata: {used_bytes: 4080218931, limit_bytes: 4294967296}
    2:
      heap_used_bytes: 6442450944
      heap_max_bytes: 10737418240
      breakers:
        fielddata: {used_bytes: 4080218931, limit_bytes: 4294967296}
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
checks:
  ES_HEAP:
    severity: warning
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.heap.field_data]
