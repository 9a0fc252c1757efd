description: 'The check reports warning: r: cannot be read: [a][0] failed to create snapshot; SocketTimeoutException:
  Read timed out.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: '[a][0] failed to create snapshot; SocketTimeoutException: Read timed out'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.slow_storage]
