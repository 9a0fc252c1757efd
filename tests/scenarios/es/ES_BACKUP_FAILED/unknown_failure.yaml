description: 'The check reports warning: r/s: PARTIAL: something new.'
source: https://github.com/elastic/elasticsearch/issues/20928
state: healthy
changes:
  indices: []
  repositories:
  - name: r
    snapshots:
    - {name: s, state: PARTIAL, started_at: '2026-11-25T00:00:00Z', reason: something new}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r/s]
    causes: [es.backup.unknown_failure]
