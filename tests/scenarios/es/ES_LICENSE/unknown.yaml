description: 'The check reports unknown: unknown: license: not in the state file.'
state: healthy
checks:
  ES_LICENSE:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
