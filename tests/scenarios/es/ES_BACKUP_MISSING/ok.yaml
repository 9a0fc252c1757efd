description: 'The check reports ok: there is no index to back up.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: moved, location: /backup}
checks:
  ES_BACKUP_MISSING:
    severity: ok
    objects: []
    causes: []
