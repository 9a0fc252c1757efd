description: 'The check reports ok: no snapshot has failed; moved lists none.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: moved, location: /backup}
checks:
  ES_BACKUP_FAILED:
    severity: ok
    objects: []
    causes: []
