description: 'The check reports warning: r/s: PARTIAL, 2 of 5 shards failed: Error Code: NoSuchKey.'
state: healthy
changes:
  snapshot_policy: {}
  indices: []
  repositories:
  - name: r
    snapshots:
    - {name: s, state: PARTIAL, started_at: '2026-11-25T00:00:00Z', failed_shards: 2, total_shards: 5, reason: 'Error
        Code: NoSuchKey'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r/s]
    causes: [es.repository.files_deleted]
