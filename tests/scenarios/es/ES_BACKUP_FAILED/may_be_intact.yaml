description: 'The check reports warning: r: one snapshot cannot be read: [r:s/id] Snapshot could not be read: SlowDown.'
source: https://github.com/opensearch-project/OpenSearch/issues/21496
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, damaged: '[r:s/id] Snapshot could not be read: SlowDown'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.backup.may_be_intact, es.repository.slow_storage]
