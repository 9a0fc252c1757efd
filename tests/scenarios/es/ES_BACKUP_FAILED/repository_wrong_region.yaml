description: 'The check reports warning: r: cannot be read: AuthorizationHeaderMalformed; the region ''us-east-1'' is
  wrong.'
state: healthy
changes:
  indices: []
  repositories:
  - {name: r, type: s3, error: AuthorizationHeaderMalformed; the region 'us-east-1' is wrong}
checks:
  ES_BACKUP_FAILED:
    severity: warning
    objects: [r]
    causes: [es.repository.wrong_region]
