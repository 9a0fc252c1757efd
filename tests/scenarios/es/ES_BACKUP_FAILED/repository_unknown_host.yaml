description: 'The check reports warning: r: cannot be read: storage_exception: The specified account does not exist..'
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: 'storage_exception: The specified account does not exist.'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.unknown_host]
