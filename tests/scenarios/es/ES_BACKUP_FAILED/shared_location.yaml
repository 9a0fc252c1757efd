description: 'The check reports warning: repository_1: shares s3 backups with repository_2, so each can corrupt the other''s
  snapshots.'
source: https://github.com/elastic/elasticsearch/issues/83383
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
  repositories:
  - name: repository_1
    type: s3
    location: s3 backups
    snapshots:
    - name: a
      state: SUCCESS
      started_at: '2026-12-17T02:00:00Z'
      ended_at: '2026-12-17T02:00:02Z'
      indices: [orders]
      in_part: []
      failed_shards: null
  - name: repository_2
    type: s3
    location: s3 backups
    snapshots:
    - name: a
      state: SUCCESS
      started_at: '2026-12-17T02:00:00Z'
      ended_at: '2026-12-17T02:00:02Z'
      indices: [orders]
      in_part: []
      failed_shards: null
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [repository_1]
    causes: [es.backup.shared_location]
