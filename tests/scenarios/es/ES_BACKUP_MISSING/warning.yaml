description: 'The check reports warning: 2 indices in no successful snapshot: index1, index2.'
state: healthy
changes:
  expected: {1: $remove, 2: $remove}
  servers: {1: $remove, 2: $remove}
  members: {1: $remove, 2: $remove}
  shards:
  - {index: index1, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: index2, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: index1, replicas: 0}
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
      indices: [.kibana]
checks:
  ES_BACKUP_MISSING:
    severity: warning
    objects: [index1, index2]
    causes: [es.backup_missing]
