description: 'The check reports warning: r/s0: PARTIAL, 1 of 2 shards failed, 1 index complete: the contents of the repository
  do not match its expected state.'
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 0, primary: true, state: STARTED, node: node2}
  indices:
  - {name: a, replicas: 0}
  - {name: b, replicas: 0}
  repositories:
  - name: r
    snapshots:
    - name: s0
      state: PARTIAL
      started_at: '2026-11-24T23:00:00Z'
      indices: [a, b]
      in_part: [a]
      failed_shards: 1
      total_shards: 2
      reason: the contents of the repository do not match its expected state
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r/s0]
    causes: [es.repository.other_writer]
