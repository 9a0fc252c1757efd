description: 'The check reports unknown: unknown: repositories: not in the state file.'
state: healthy
checks:
  ES_SNAPSHOT_RUNNING:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
