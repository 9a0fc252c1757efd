description: 'The check reports ok: 0 snapshots running.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: moved, location: /backup}
checks:
  ES_SNAPSHOT_RUNNING:
    severity: ok
    objects: []
    causes: []
