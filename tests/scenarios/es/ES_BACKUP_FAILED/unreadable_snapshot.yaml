description: 'The check reports warning: b: one snapshot cannot be read: [b:snapshot_2018-11-12/oKPG3J7] is missing.'
source: https://github.com/elastic/elasticsearch/issues/48398
state: healthy
changes:
  indices: []
  repositories:
  - {name: b, damaged: '[b:snapshot_2018-11-12/oKPG3J7] is missing'}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [b]
    causes: [es.backup.unreadable_snapshot]
