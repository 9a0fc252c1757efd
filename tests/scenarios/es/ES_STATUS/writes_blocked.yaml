description: 'The check reports warning: yellow: 1 index with missing replicas: web.'
source: https://github.com/elastic/elasticsearch/issues/11173
state: healthy
changes:
  health: {status: yellow}
  shards:
  - {index: web, shard: 0, primary: true, state: STARTED, node: node1}
  - index: web
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  - index: web
    shard: 0
    primary: false
    state: UNASSIGNED
    unassigned: {reason: NODE_LEFT}
  indices:
  - {name: web, replicas: 2, active_for_writes: '2'}
checks:
  ES_STATUS:
    severity: warning
    objects: [web]
    causes: [es.status.unassigned, es.status.writes_blocked]
