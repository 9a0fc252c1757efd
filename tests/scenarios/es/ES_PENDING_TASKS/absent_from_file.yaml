description: 'The check reports unknown: unknown: pending_tasks: not in the state file.'
state: healthy
checks:
  ES_PENDING_TASKS:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
