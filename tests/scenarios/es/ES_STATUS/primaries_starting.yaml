description: 'The check reports critical: red: 1 index with missing primaries: logs.'
source: https://github.com/elastic/elasticsearch/issues/15431
state: healthy
changes:
  health: {status: red}
  shards:
  - {index: logs, shard: 0, primary: true, state: INITIALIZING, node: node1}
  - index: logs
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: logs}
checks:
  ES_STATUS:
    severity: critical
    objects: [logs]
    causes: [es.status.primaries_starting]
