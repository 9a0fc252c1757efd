description: 'The check reports warning: s3: cannot be read: The specified bucket does not exist (Status Code: 404; Error
  Code: NoSuchBucket).'
source: https://github.com/elastic/elasticsearch/issues/8887
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3, type: s3, error: 'The specified bucket does not exist (Status Code: 404; Error Code: NoSuchBucket)'}
  running_snapshots:
  - {repository: s3, name: old}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3]
    causes: [es.repository.no_such_bucket, es.backup.locked_by_snapshot]
