description: 'The check reports critical: no master is elected: no election has been won.'
source: https://github.com/YelpArchive/elastalert/issues/1228
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  servers:
  - instance: prod/es/node1
    name: node1
    version: 5.4.0
    started_at: '1970-01-01T00:00:00Z'
    master: ''
    heap_used_bytes: 1
    heap_max_bytes: 2
    queues:
      bulk: {waiting: 3, most: 200, refused: 3100}
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
checks:
  ES_MASTER:
    severity: critical
    objects: [prod/es/node1]
    causes: [es.master.zen_minimum]
