description: 'The check reports critical: r: no usable snapshot, 1 IN_PROGRESS.'
source: https://github.com/elastic/elasticsearch/issues/94415
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  - {index: a, shard: 0, primary: false, state: STARTED, node: node2}
  indices:
  - {name: a}
  repositories:
  - name: r
    snapshots:
    - {name: daily, state: IN_PROGRESS, started_at: '2026-11-24T17:00:00Z'}
  running_snapshots:
  - repository: r
    name: daily
    writing:
      node1: ['a[0]']
checks:
  ES_BACKUP_AGE:
    severity: critical
    objects: [r]
    causes: [es.backup.running]
