description: 'The check reports warning: r: cannot be read: RequestTimeTooSkewed.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: RequestTimeTooSkewed}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.clock_skew]
