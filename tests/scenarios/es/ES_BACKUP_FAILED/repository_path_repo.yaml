description: 'The check reports warning: old: cannot be read: file url [file:/mount/backups] doesn''t match any of the
  locations specified by path.repo.'
source: https://github.com/elastic/elasticsearch/issues/108248
state: healthy
changes:
  indices: []
  repositories:
  - {name: old, type: url, error: 'file url [file:/mount/backups] doesn''t match any of the locations specified by path.repo',
    complete: false}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [old]
    causes: [es.repository.path_repo]
