description: 'The check reports warning: s3: cannot be read: The specified bucket does not exist (Status Code: 404; Error
  Code: NoSuchBucket).'
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3, type: s3, error: 'The specified bucket does not exist (Status Code: 404; Error Code: NoSuchBucket)'}
  running_snapshots:
  - {repository: fs, name: old}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3]
    causes: [es.repository.no_such_bucket]
