description: 'The check reports warning: s3: cannot be read: something new.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3, type: s3, error: something new}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3]
    causes: [es.backup.verify_repository]
