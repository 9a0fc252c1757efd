description: 'The check reports critical: 3002 of 3000 allowed shards are open on 3 data nodes (100.1 %).'
source: https://github.com/elastic/elasticsearch/issues/92783
state: healthy
changes:
  servers:
    0:
      heap_used_bytes: 32212254720
      heap_max_bytes: 33285996544
      breakers:
        parent: {used_bytes: 32212254720, limit_bytes: 31138512896, refused: 800000}
    1:
      heap_used_bytes: 32212254720
      heap_max_bytes: 33285996544
      breakers:
        parent: {used_bytes: 32212254720, limit_bytes: 31138512896, refused: 800000}
    2:
      heap_used_bytes: 32212254720
      heap_max_bytes: 33285996544
      breakers:
        parent: {used_bytes: 32212254720, limit_bytes: 31138512896, refused: 800000}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a, shards: 1501}
checks:
  ES_SHARD_LIMIT:
    severity: critical
    objects: [cluster.max_shards_per_node]
    causes: [es.shard_limit.heap_full, es.shard_limit.reduce]
