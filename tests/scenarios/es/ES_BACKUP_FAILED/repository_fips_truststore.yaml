description: 'The check reports warning: backup: cannot be read: FIPS mode is active but no custom truststore is configured.'
source: https://github.com/opensearch-project/OpenSearch/issues/20405
state: healthy
changes:
  indices: []
  repositories:
  - {name: backup, error: FIPS mode is active but no custom truststore is configured}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [backup]
    causes: [es.repository.fips_truststore]
