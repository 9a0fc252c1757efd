description: 'The check reports warning: 1 index in no successful snapshot: index2.'
source: https://github.com/elastic/elasticsearch/issues/40465
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  shards:
  - {index: .kibana, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: index2, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: .kibana, replicas: 0}
  - {name: index2, replicas: 0}
  coordination:
    voting: [node1]
  repositories:
  - name: s3
    type: s3
    snapshots:
    - name: s
      state: SUCCESS
      started_at: '2026-11-24T19:00:00Z'
      indices: [.kibana, index1]
checks:
  ES_BACKUP_MISSING:
    severity: warning
    objects: [index2]
    causes: [es.backup.other_data]
