description: 'The check reports warning: backup: cannot be read: Failed to parse XML document with handler class XmlResponsesSaxParser$ListBucketHandler.'
source: https://github.com/elastic/elasticsearch-cloud-aws/issues/162
state: healthy
changes:
  indices: []
  repositories:
  - {name: backup, error: Failed to parse XML document with handler class XmlResponsesSaxParser$ListBucketHandler}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [backup]
    causes: [es.repository.not_a_bucket]
