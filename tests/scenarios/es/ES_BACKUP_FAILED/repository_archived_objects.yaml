description: 'The check reports warning: s3: cannot be read: The operation is not valid for the object''s storage class
  (Error Code: InvalidObjectState).'
source: https://github.com/elastic/curator/issues/374
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3, type: s3, error: 'The operation is not valid for the object''s storage class (Error Code: InvalidObjectState)'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3]
    causes: [es.repository.archived_objects]
