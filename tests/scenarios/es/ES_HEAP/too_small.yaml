description: 'The check reports warning: 1 node low on heap: prod/es/node1.'
source: https://github.com/wazuh/wazuh-docker/issues/2625
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers:
    1: $remove
    2: $remove
    0:
      started_at: '2026-11-24T23:30:00Z'
      heap_used_bytes: 644245094
      heap_max_bytes: 1073741824
      breakers:
        parent: {used_bytes: 644245094, limit_bytes: 858993459, refused: 484}
  members: {1: $remove, 2: $remove}
  shards:
  - {index: events, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: events, replicas: 0}
  coordination:
    voting: [node1]
checks:
  ES_HEAP:
    severity: warning
    objects: [prod/es/node1]
    causes: [es.heap.too_small]
