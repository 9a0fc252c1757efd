description: 'The check reports ok: 1 of 1 index in a successful snapshot.'
source: https://github.com/elastic/elasticsearch/issues/91034
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  shards:
  - {index: orders, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: orders, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: orders}
  - {name: restored-logs, replicas: 0, from_snapshot: true, mounted_from: s3/logs}
  repositories:
  - name: s3
    type: s3
    location: s3 s3
    snapshots:
    - name: nightly
      state: SUCCESS
      started_at: '2026-12-16T14:00:00Z'
      ended_at: '2026-12-16T14:00:02Z'
      indices: [orders, restored-logs]
      in_part: []
      failed_shards: null
checks:
  ES_BACKUP_MISSING:
    severity: ok
    objects: []
    causes: [es.backup.mounted_indices]
