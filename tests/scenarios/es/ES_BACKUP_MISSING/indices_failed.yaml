description: 'The check reports warning: 1 index in no successful snapshot: a.'
source: https://github.com/biothings/biothings.api/issues/48
state: healthy
changes:
  indices:
  - {name: a, created_at: '2026-11-16T00:00:00Z'}
  repositories:
  - name: b
    snapshots:
    - name: s
      state: SUCCESS
      started_at: '2026-11-25T00:00:00Z'
      indices: [a]
      in_part: [a]
      failed_shards: 2
checks:
  ES_BACKUP_MISSING:
    severity: warning
    objects: [a]
    causes: [es.backup.indices_failed]
