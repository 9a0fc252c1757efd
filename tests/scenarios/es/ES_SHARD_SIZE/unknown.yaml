description: 'The check reports unknown: unknown: sizes: not in the state file.'
state: healthy
checks:
  ES_SHARD_SIZE:
    severity: unknown
    objects: []
    causes: [check.absent_from_file]
