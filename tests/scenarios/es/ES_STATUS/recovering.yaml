description: 'The check reports warning: yellow: 1 index with missing replicas: logs.'
source: https://github.com/elastic/elasticsearch/issues/27465
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: logs, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: logs, shard: 0, primary: false, state: INITIALIZING, node: node2}
  indices:
  - {name: logs}
checks:
  ES_STATUS:
    severity: warning
    objects: [logs]
    causes: [es.status.recovering]
