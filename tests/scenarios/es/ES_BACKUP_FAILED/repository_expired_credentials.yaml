description: 'The check reports warning: r: cannot be read: The provided token has expired.'
source: https://github.com/opensearch-project/OpenSearch/issues/9265
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: 'The provided token has expired. (Service: S3, Status Code: 400, Request ID: X)'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.expired_credentials]
