description: 'The check reports critical: 3 nodes low on heap: prod/es/node1, prod/es/node2, prod/es/node3.'
source: https://github.com/elastic/elasticsearch/issues/43556
state: healthy
changes:
  servers:
    0:
      version: 7.1.1
      heap_used_bytes: 1026207274
      heap_max_bytes: 1073741824
      breakers:
        parent: {used_bytes: 1026207274, limit_bytes: 1020054732, refused: 5210}
        fielddata: {used_bytes: 1048576, limit_bytes: 1073741824}
    1:
      version: 7.1.1
      heap_used_bytes: 1026207274
      heap_max_bytes: 1073741824
      breakers:
        parent: {used_bytes: 1026207274, limit_bytes: 1020054732, refused: 5210}
        fielddata: {used_bytes: 1048576, limit_bytes: 1073741824}
    2:
      version: 7.1.1
      heap_used_bytes: 1026207274
      heap_max_bytes: 1073741824
      breakers:
        parent: {used_bytes: 1026207274, limit_bytes: 1020054732, refused: 5210}
        fielddata: {used_bytes: 1048576, limit_bytes: 1073741824}
  indices: []
checks:
  ES_HEAP:
    severity: critical
    objects: [prod/es/node1, prod/es/node2, prod/es/node3]
    causes: [es.heap.uncollected_garbage]
