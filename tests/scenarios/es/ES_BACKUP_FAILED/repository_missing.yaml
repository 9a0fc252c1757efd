description: 'The check reports warning: may2017: cannot be read: repository_missing_exception: [may2017] missing.'
source: https://github.com/elastic/elasticsearch/issues/25119
state: healthy
changes:
  indices: []
  repositories:
  - {name: may2017, type: hdfs, error: 'repository_missing_exception: [may2017] missing', complete: false}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [may2017]
    causes: [es.repository.missing]
