description: 'The check reports ok: no snapshot has passed a restore test, and none is required.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: moved, location: /backup}
checks:
  ES_BACKUP_PROVED_AGE:
    severity: ok
    objects: []
    causes: []
