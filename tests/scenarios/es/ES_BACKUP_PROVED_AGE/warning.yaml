description: 'The check reports warning: no snapshot has passed a restore test.'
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
  snapshot_policy: {proved_max_age_d: 8.0}
  repositories:
  - name: s3
    snapshots:
    - {name: nightly-23, state: SUCCESS, started_at: '2026-11-23T01:00:00Z', ended_at: '2026-11-23T01:20:00Z', total_shards: 2}
checks:
  ES_BACKUP_PROVED_AGE:
    severity: warning
    objects: [s3]
    causes: [es.backup_proved_age]
