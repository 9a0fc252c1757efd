description: 'The check reports warning: s3: cannot be read: path [x] is not accessible on master node: The requested
  metadata is not found at http://169.254.169.254.'
source: https://github.com/opensearch-project/OpenSearch/issues/4228
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3, type: s3, error: 'path [x] is not accessible on master node: The requested metadata is not found at http://169.254.169.254'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3]
    causes: [es.repository.wrong_credentials]
