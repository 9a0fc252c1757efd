description: 'The check reports critical: s3/s-2 has been running for 20 h; waiting for a[0] on node2.'
state: healthy
changes:
  indices: []
  repositories:
  - name: s3
    snapshots:
    - {name: s-2, state: IN_PROGRESS, started_at: '2026-11-24T04:00:00Z'}
  running_snapshots:
  - repository: s3
    name: s-2
    writing:
      node2: ['a[0]']
  snapshot_deletions: []
checks:
  ES_SNAPSHOT_RUNNING:
    severity: critical
    objects: [s3/s-2]
    causes: [es.snapshot.stuck]
