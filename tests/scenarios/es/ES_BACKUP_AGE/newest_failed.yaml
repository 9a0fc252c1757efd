description: 'The check reports critical: moved: no usable snapshot, 1 FAILED.'
state: healthy
changes:
  shards:
  - {index: a, shard: 0, primary: true, state: STARTED, node: node1}
  indices:
  - {name: a, replicas: 0}
  repositories:
  - name: moved
    location: /backup
    snapshots:
    - {name: s, state: FAILED, started_at: '2026-11-25T00:00:00Z'}
checks:
  ES_BACKUP_AGE:
    severity: critical
    objects: [moved]
    causes: [es.backup.newest_failed]
