description: 'The check reports warning: s3/n-1: PARTIAL, 1 of 2 shards failed, 1 index complete: a[0]: node left the
  cluster during snapshot.'
source: https://github.com/elastic/elasticsearch/issues/92728
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  - {index: b, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: b, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
  - {name: b}
  repositories:
  - name: s3
    type: s3
    location: s3 s3
    snapshots:
    - name: n-2
      state: SUCCESS
      started_at: '2026-12-15T14:00:00Z'
      ended_at: '2026-12-15T14:00:02Z'
      indices: [a, b]
      in_part: []
      failed_shards: null
    - name: n-1
      state: PARTIAL
      started_at: '2026-12-17T02:00:00Z'
      ended_at: '2026-12-17T02:00:02Z'
      indices: [a, b]
      in_part: [a]
      failed_shards: 1
      total_shards: 2
      reason: 'a[0]: node left the cluster during snapshot'
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3/n-1]
    causes: [es.repository.node_left]
