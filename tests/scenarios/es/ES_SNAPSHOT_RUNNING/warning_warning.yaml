description: 'The check reports warning: s3/n23 has been running for 7 h.'
state: healthy
changes:
  expected: $remove
  cluster_uuid: $remove
  servers: $remove
  master: $remove
  members: $remove
  health: $remove
  shards: $remove
  indices: $remove
  settings: $remove
  coordination: $remove
  running_snapshots: $remove
  taken_at: '2026-11-23T12:00:00Z'
  repositories:
  - name: s3
    snapshots:
    - {name: n23, state: IN_PROGRESS, started_at: '2026-11-23T05:00:00Z'}
    - {name: nightly-23, state: SUCCESS, started_at: '2026-11-23T01:00:00Z', ended_at: '2026-11-23T01:20:00Z', total_shards: 2}
checks:
  ES_SNAPSHOT_RUNNING:
    severity: warning
    objects: [s3/n23]
    causes: [es.snapshot_running]
