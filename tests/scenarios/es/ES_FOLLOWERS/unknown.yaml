description: 'The check reports unknown: unknown: followers: not in the state file.'
state: healthy
checks:
  ES_FOLLOWERS:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
