description: 'The check reports critical: s3: no usable snapshot, 1 IN_PROGRESS.'
source: https://github.com/elastic/elasticsearch/issues/18775
state: healthy
changes:
  taken_at: '2026-12-17T14:00:00Z'
  shards:
  - {index: archive, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: archive, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: archive}
  repositories:
  - name: s3
    type: s3
    location: s3 s3
    snapshots:
    - name: '20160606'
      state: IN_PROGRESS
      started_at: '2026-12-15T14:00:00Z'
      ended_at: '2026-12-15T14:00:02Z'
      indices: [archive]
      in_part: []
      failed_shards: null
  running_snapshots:
  - repository: s3
    name: '20160606'
    writing:
      node2: ['archive[1]']
checks:
  ES_BACKUP_AGE:
    severity: critical
    objects: [s3]
    causes: [es.backup.running_too_long]
