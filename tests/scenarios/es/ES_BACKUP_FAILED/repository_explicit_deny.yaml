description: 'The check reports warning: backup: cannot be read: AccessDenied: s3:PutObject with an explicit deny in a
  resource-based policy.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: backup, error: 'AccessDenied: s3:PutObject with an explicit deny in a resource-based policy'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [backup]
    causes: [es.repository.explicit_deny]
