description: 'The check reports warning: r: cannot be read: AccessDeniedException[/mnt/backup/index-12].'
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: 'AccessDeniedException[/mnt/backup/index-12]'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.permission_denied]
