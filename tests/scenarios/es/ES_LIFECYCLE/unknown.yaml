description: 'The check reports unknown: unknown: lifecycle: not in the state file.'
state: healthy
checks:
  ES_LIFECYCLE:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
