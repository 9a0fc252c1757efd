description: 'The check reports critical: r: the newest successful snapshot, r/s-60, is 2 d 12 h old.'
source: https://github.com/elastic/elasticsearch/issues/104598
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: a, replicas: 0}
  coordination:
    voting: [node1]
  repositories:
  - name: r
    snapshots:
    - name: s-60
      state: SUCCESS
      started_at: '2026-11-22T12:00:00Z'
      indices: [a]
      in_part: []
      total_shards: 1
checks:
  ES_BACKUP_AGE:
    severity: critical
    objects: [r]
    causes: [es.backup_age]
