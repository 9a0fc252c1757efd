description: 'The check reports warning: much higher load than on similar nodes: node1.'
source: https://github.com/elastic/elasticsearch/issues/42704
state: healthy
changes:
  servers:
    0: {load: 4.0}
    1: {load: 0.4}
    2: {load: 0.4}
  shards:
  - {index: logs-25, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs-25, shard: 1, primary: true, state: STARTED, node: node1}
  - {index: logs-25, shard: 2, primary: true, state: STARTED, node: node2}
  indices:
  - {name: logs-25, shards: 3, replicas: 0, created_at: '2026-11-25T00:00:00Z'}
checks:
  ES_HOT_SPOT:
    severity: warning
    objects: [prod/es/node1]
    causes: [es.hot_spot.concentrated_index]
