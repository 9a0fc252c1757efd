description: 'The check reports warning: r: cannot be read: path is not accessible on master node: Unable to find client
  with name [default].'
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: 'path is not accessible on master node: Unable to find client with name [default]'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.unknown_client]
