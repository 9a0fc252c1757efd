description: 'The check reports warning: ILM is STOPPING, so no index is rolled over, moved or deleted.'
source: https://github.com/elastic/elasticsearch/issues/40824
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
  lifecycle: {indices: STOPPING}
checks:
  ES_LIFECYCLE:
    severity: warning
    objects: [ILM]
    causes: [es.lifecycle.stopped]
