description: 'The check reports warning: r/s: PARTIAL: IllegalStateException[BufferedChecksumIndexInput cannot seek backwards
  (pos=-16 .'
source: https://github.com/elastic/elasticsearch/issues/20928
state: healthy
changes:
  indices: []
  repositories:
  - name: r
    snapshots:
    - {name: s, state: PARTIAL, started_at: '2026-11-25T00:00:00Z', reason: 'IllegalStateException[BufferedChecksumIndexInput
        cannot seek backwards (pos=-16 '}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r/s]
    causes: [es.repository.truncated_file]
