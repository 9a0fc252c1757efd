description: 'The check reports warning: copies of 1 index could not be reassigned after a restart: logs.'
source: https://www.elastic.co/guide/en/elasticsearch/reference/7.17/ilm-shrink.html
state: healthy
changes:
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - name: logs
    allocation: {index.routing.allocation.require._id: id-node1}
checks:
  ES_ALLOCATION_CONFLICT:
    severity: warning
    objects: [logs]
    causes: [es.allocation_conflict]
