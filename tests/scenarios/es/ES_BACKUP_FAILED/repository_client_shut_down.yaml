description: 'The check reports warning: s3: cannot be read: Unable to load credentials: java.lang.IllegalStateException:
  Connection pool shut down.'
source: https://github.com/elastic/elasticsearch/issues/124875
state: healthy
changes:
  indices: []
  repositories:
  - {name: s3, type: s3, error: 'Unable to load credentials: java.lang.IllegalStateException: Connection pool shut down'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [s3]
    causes: [es.repository.client_shut_down]
