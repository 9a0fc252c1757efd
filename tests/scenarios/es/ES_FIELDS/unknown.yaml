description: 'The check reports unknown: unknown: fields: not in the state file.'
state: healthy
checks:
  ES_FIELDS:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
