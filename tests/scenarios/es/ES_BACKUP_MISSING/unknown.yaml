description: 'The check reports unknown: unknown: repositories: not in the state file.'
state: healthy
checks:
  ES_BACKUP_MISSING:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
